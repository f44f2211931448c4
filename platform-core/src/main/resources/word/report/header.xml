<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<w:hdr xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
#if($report.style().isBriefing())
  <w:p><w:pPr><w:pStyle w:val="Footer"/></w:pPr><w:r><w:t>$report.style().header()</w:t><w:tab/></w:r><w:r><w:rPr><w:b/></w:rPr><w:t>$paper.marking</w:t></w:r></w:p>
#else
  <w:p><w:pPr><w:pStyle w:val="Header"/></w:pPr><w:r><w:t>$paper.marking</w:t></w:r></w:p>
#end
</w:hdr>
