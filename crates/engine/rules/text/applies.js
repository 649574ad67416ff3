function applies(request, newest) {
  return request > newest;
}
