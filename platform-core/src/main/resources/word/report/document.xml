<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
#parse('word/report/macros.vm')
<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">
<w:body>
#if($report.style().cover().isPresent())
#parse('word/report/cover.xml')
#else
#if($paper.sender().isPresent())
#logo()
#paragraph('Sender' false '' $paper.sender().get().organisation())
#paragraph('SenderContact' false '' $paper.sender().get().contactLine())
#end
#foreach($address in $paper.addressBlock())#paragraph('Normal' false '' $address)#end
#if($paper.isLetter())#paragraph('Subject' true '' $paper.title())#else#paragraph('Title' true '' $paper.title())#end
#if($report.style().subtitle() != '')#paragraph('Subtitle' false '' $report.style().subtitle())#elseif(!$paper.isLetter())#gap()#end
#end
#if($report.hasChapters())#set($heading = 'Heading2')#set($minor = 'Heading3')#else#set($heading = 'Heading1')#set($minor = 'Heading2')#end
#foreach($block in $report.blocks())
#parse('word/report/block.xml')
#end
#parse('word/section.xml')
</w:body>
</w:document>
