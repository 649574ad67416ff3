//! Runs scripts in the page.

use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use xtask::failure::{Failure, OrFail, Outcome};

use crate::element::Element;
use crate::page::Page;

impl Page {
    /// Runs a script, and returns its result. The script is the body of a function with `return`. If it
    /// returns a promise, this waits for its result.
    pub fn script<T: DeserializeOwned>(&self, script: &str) -> Outcome<T> {
        self.call(script, "", &[])
    }

    /// Calls a function with this body and these parameters. The arguments are in the format of WebDriver
    /// BiDi.
    pub(crate) fn call<T: DeserializeOwned>(
        &self,
        body: &str,
        parameters: &str,
        arguments: &[Value],
    ) -> Outcome<T> {
        let function = format!(
            "async (...given) => JSON.stringify(await (async function ({parameters}) {{ {body}\n }})(...given) ?? null)"
        );
        let result = self.call_function(&function, arguments)?;
        let text = result["value"]
            .as_str()
            .ok_or_else(|| Failure::new("the script returns something that is not JSON"))?;
        serde_json::from_str(text).or_fail("the script returns something else")
    }

    /// Calls a function that returns an element, or `null`.
    pub(crate) fn element_from(&self, function: &str) -> Outcome<Option<Element<'_>>> {
        let result = self.call_function(function, &[])?;
        Ok(result["sharedId"].as_str().map(|id| Element::new(self, id)))
    }

    /// Calls a function, and returns its result in the format of WebDriver BiDi.
    pub(crate) fn call_function(&self, function: &str, arguments: &[Value]) -> Outcome<Value> {
        let mut answer = self.command_here(
            "script.callFunction",
            json!({
                "functionDeclaration": function,
                "arguments": arguments,
                "awaitPromise": true,
                "userActivation": true,
                "target": { "context": self.context() },
            }),
        )?;
        if answer["type"] == "exception" {
            let text = answer["exceptionDetails"]["text"].as_str().unwrap_or_default();
            return Err(Failure::new(format!("the script fails: {text}")));
        }
        Ok(answer["result"].take())
    }
}

/// A value as an argument of a script, which gets it as text in JSON.
pub(crate) fn json_argument(value: &Value) -> Value {
    json!({ "type": "string", "value": value.to_string() })
}
