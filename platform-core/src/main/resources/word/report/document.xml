<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
#parse('word/report/macros.vm')
<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">
<w:body>
#if($report.style().cover().isPresent())
#parse('word/report/cover.xml')
#elseif($report.style().isBriefing())
#paragraph('Title' true '' $paper.title())
#else
<w:tbl>#grid([9866] 320 360)<w:tr><w:tc><w:tcPr><w:tcBorders>#rule('bottom' 48 '8EB8DC')</w:tcBorders>#fill('0F385C')</w:tcPr>
#owner(11)
#sized('Title' 23 $paper.title())
#if($report.style().subtitle() != '')#sized('Subtitle' 16 $report.style().subtitle())#end
#gap()#gap()</w:tc></w:tr></w:tbl>#gap()
#end
#if($report.hasChapters())#set($heading = 'Heading2')#set($minor = 'Heading3')#else#set($heading = 'Heading1')#set($minor = 'Heading2')#end
#foreach($block in $report.blocks())
#parse('word/report/block.xml')
#end
<w:sectPr><w:headerReference w:type="default" r:id="header"/><w:footerReference w:type="default" r:id="footer"/><w:pgSz w:w="11906" w:h="16838"/><w:pgMar w:top="940" w:right="1020" w:bottom="1020" w:left="1020" w:header="450" w:footer="480" w:gutter="0"/></w:sectPr>
</w:body>
</w:document>
