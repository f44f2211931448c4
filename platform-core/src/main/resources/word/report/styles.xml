<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
## The sizes and spaces of pdf/report.css, so that what fits a page there fits one here.
#macro(paragraphStyle $id $name)<w:style w:type="paragraph" w:styleId="$id"><w:name w:val="$name"/><w:basedOn w:val="Normal"/><w:qFormat/>$bodyContent</w:style>#end
#macro(space $before $after $height)<w:spacing w:before="$before" w:after="$after" w:line="$height" w:lineRule="atLeast"/>#end
#macro(type $bold $colour $size)<w:rPr>#if($bold)<w:b/>#end<w:color w:val="$colour"/><w:sz w:val="$size"/></w:rPr>#end
#macro(headingStyle $level)<w:style w:type="paragraph" w:styleId="Heading$level"><w:name w:val="heading $level"/><w:basedOn w:val="Normal"/><w:next w:val="Normal"/><w:qFormat/>$bodyContent</w:style>#end
#macro(sectionLook $outline)<w:pPr><w:keepNext/><w:keepLines/>#space(200 100 340)<w:outlineLvl w:val="$outline"/></w:pPr>#type(true '0F385C' 27)#end
#macro(minorLook $outline)<w:pPr><w:keepNext/><w:keepLines/>#space(0 60 300)<w:outlineLvl w:val="$outline"/></w:pPr>#type(true '0B0C0C' 23)#end
#if($report.style().cover().isPresent())#set($chapterSize = 46)#else#set($chapterSize = 36)#end
<w:styles xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
<w:docDefaults><w:rPrDefault><w:rPr><w:rFonts w:ascii="Arial" w:hAnsi="Arial" w:eastAsia="Arial" w:cs="Arial"/><w:sz w:val="21"/><w:szCs w:val="21"/><w:lang w:val="en-GB" w:eastAsia="en-GB" w:bidi="ar-SA"/></w:rPr></w:rPrDefault></w:docDefaults>
<w:style w:type="paragraph" w:default="1" w:styleId="Normal"><w:name w:val="Normal"/><w:qFormat/><w:pPr><w:widowControl/>#space(0 140 300)</w:pPr></w:style>
#if($report.style().isBriefing())
#@headingStyle(1)<w:pPr><w:keepNext/><w:keepLines/>#space(240 100 380)<w:outlineLvl w:val="0"/></w:pPr>#type(true '0F385C' 31)#end
#@headingStyle(2)<w:pPr><w:keepNext/><w:keepLines/>#space(160 80 300)<w:outlineLvl w:val="1"/></w:pPr>#type(true '0B0C0C' 23)#end
#@headingStyle(3)#minorLook(2)#end
#elseif($report.hasChapters())
#@headingStyle(1)<w:pPr><w:keepNext/><w:keepLines/><w:pBdr><w:bottom w:val="single" w:sz="24" w:space="6" w:color="0F385C"/></w:pBdr>#space(300 200 420)<w:outlineLvl w:val="0"/></w:pPr>#type(true '0F385C' $chapterSize)#end
#@headingStyle(2)#sectionLook(1)#end
#@headingStyle(3)#minorLook(2)#end
#else
#@headingStyle(1)#sectionLook(0)#end
#@headingStyle(2)#minorLook(1)#end
#end
<w:style w:type="paragraph" w:customStyle="1" w:styleId="Unnumbered"><w:name w:val="Unnumbered Chapter"/><w:basedOn w:val="Heading1"/><w:next w:val="Normal"/><w:qFormat/></w:style>
#if($report.style().isBriefing())
#@paragraphStyle('Title' 'Title')<w:pPr><w:pBdr><w:bottom w:val="single" w:sz="24" w:space="6" w:color="0F385C"/></w:pBdr>#space(0 180 300)</w:pPr>#type(true '0F385C' 46)#end
#@paragraphStyle('TableText' 'Table Text')<w:pPr>#space(40 80 250)</w:pPr>#type(false '0B0C0C' 19)#end
#else
#@paragraphStyle('Title' 'Title')<w:pPr>#space(0 0 300)</w:pPr>#type(true 'FFFFFF' 46)#end
#@paragraphStyle('TableText' 'Table Text')<w:pPr>#space(40 100 300)</w:pPr>#end
#end
#@paragraphStyle('Subtitle' 'Subtitle')<w:pPr>#space(60 0 300)</w:pPr>#type(true '8EB8DC' 32)#end
#@paragraphStyle('Owner' 'Owner')#type(true 'FFFFFF' 22)#end
#@paragraphStyle('CoverMarking' 'Cover Marking')<w:pPr>#space(450 0 300)<w:jc w:val="center"/></w:pPr>#type(true 'FFFFFF' 21)#end
#@paragraphStyle('Strapline' 'Strapline')<w:pPr>#space(510 0 300)</w:pPr>#type(false 'FFFFFF' 38)#end
#@paragraphStyle('Partner' 'Partner')<w:pPr>#space(0 40 120)</w:pPr>#type(true '0B0C0C' 24)#end
#@paragraphStyle('CoverDates' 'Cover Dates')<w:pPr>#space(220 220 120)</w:pPr>#end
#@paragraphStyle('CoverNote' 'Cover Note')<w:pPr>#space(0 60 120)</w:pPr>#type(false '484949' 20)#end
#@paragraphStyle('Lead' 'Lead')<w:pPr>#space(0 140 360)</w:pPr>#type(false '0B0C0C' 25)#end
#@paragraphStyle('Note' 'Small Print')#type(false '484949' 19)#end
#@paragraphStyle('KeyFigure' 'Key Figure')<w:pPr>#space(0 60 520)</w:pPr>#type(true '0F385C' 46)#end
#@paragraphStyle('ListBullet' 'List Bullet')<w:pPr><w:numPr><w:numId w:val="1"/></w:numPr><w:contextualSpacing/></w:pPr>#end
#@paragraphStyle('ListParagraph' 'List Paragraph')<w:pPr><w:contextualSpacing/></w:pPr>#end
#@paragraphStyle('TableSmall' 'Table Small')<w:pPr>#space(50 90 240)</w:pPr>#type(false '0B0C0C' 17)#end
#@paragraphStyle('Bar' 'Bar')<w:pPr>#space(40 50 300)</w:pPr>#end
#@paragraphStyle('Gap' 'Gap')<w:pPr><w:spacing w:after="0" w:line="140" w:lineRule="exact"/></w:pPr>#end
#@paragraphStyle('TOC1' 'toc 1')<w:pPr><w:pBdr><w:bottom w:val="single" w:sz="6" w:space="3" w:color="CECECE"/><w:between w:val="single" w:sz="6" w:space="3" w:color="CECECE"/></w:pBdr><w:tabs><w:tab w:val="right" w:leader="dot" w:pos="9866"/></w:tabs>#space(0 20 300)</w:pPr>#end
#@paragraphStyle('Header' 'header')<w:pPr>#space(0 0 200)<w:jc w:val="center"/></w:pPr>#type(true '0B0C0C' 18)#end
#@paragraphStyle('Footer' 'footer')<w:pPr><w:tabs><w:tab w:val="right" w:pos="9866"/></w:tabs>#space(0 0 200)</w:pPr>#type(false '484949' 17)#end
<w:style w:type="table" w:default="1" w:styleId="TableNormal"><w:name w:val="Normal Table"/></w:style>
</w:styles>
