<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
## A page's header. In the context: running, the words beside the marking.
<w:hdr xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
  <w:p><w:pPr><w:pStyle w:val="Header"/></w:pPr><w:r><w:t>$running</w:t><w:tab/></w:r><w:r><w:rPr><w:b/><w:color w:val="0B0C0C"/></w:rPr><w:t>$paper.pageMarking()</w:t></w:r></w:p>
</w:hdr>
