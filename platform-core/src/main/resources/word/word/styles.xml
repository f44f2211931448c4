<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
## The sizes and spaces of pdf/papers.css, so that what fits a page there fits one here.
#macro(paragraphStyle $id $name)<w:style w:type="paragraph" w:styleId="$id"><w:name w:val="$name"/><w:basedOn w:val="Normal"/><w:qFormat/>$bodyContent</w:style>#end
#macro(space $before $after $height)<w:spacing w:before="$before" w:after="$after" w:line="$height" w:lineRule="atLeast"/>#end
#macro(type $bold $colour $size)<w:rPr>#if($bold)<w:b/><w:bCs/>#end<w:color w:val="$colour"/><w:sz w:val="$size"/><w:szCs w:val="$size"/></w:rPr>#end
#macro(border $side $eighths $gap $colour)<w:pBdr><w:$side w:val="single" w:sz="$eighths" w:space="$gap" w:color="$colour"/></w:pBdr>#end
#macro(headingStyle $level)<w:style w:type="paragraph" w:styleId="Heading$level"><w:name w:val="heading $level"/><w:basedOn w:val="Normal"/><w:next w:val="Normal"/><w:qFormat/>$bodyContent</w:style>#end
#macro(sectionLook $outline)<w:pPr><w:keepNext/><w:keepLines/>#border('top' 6 4 '0F385C')#space(160 100 340)<w:outlineLvl w:val="$outline"/></w:pPr>#type(true '0F385C' 28)#end
#macro(minorLook $outline)<w:pPr><w:keepNext/><w:keepLines/>#space(100 80 290)<w:outlineLvl w:val="$outline"/></w:pPr>#type(true '0B0C0C' 22)#end
#set($covered = $paper.styleOrPlain().cover().isPresent())
<w:styles xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
<w:docDefaults><w:rPrDefault><w:rPr><w:rFonts w:ascii="Calibri" w:hAnsi="Calibri" w:eastAsia="Calibri" w:cs="Calibri"/><w:sz w:val="22"/><w:szCs w:val="22"/><w:lang w:val="en-GB" w:eastAsia="en-GB" w:bidi="ar-SA"/></w:rPr></w:rPrDefault></w:docDefaults>
<w:style w:type="paragraph" w:default="1" w:styleId="Normal"><w:name w:val="Normal"/><w:qFormat/><w:pPr><w:widowControl/>#if($paper.isLetter())#space(0 180 290)#else#space(0 120 290)#end</w:pPr></w:style>
#if($plain)
## In a form or a listing, the title is the first level of heading.
#@headingStyle(1)<w:pPr><w:keepNext/><w:keepLines/>#space(0 220 600)<w:outlineLvl w:val="0"/></w:pPr>#type(true '0F385C' 52)#end
#@headingStyle(2)#sectionLook(1)#end
#@headingStyle(3)#minorLook(2)#end
#elseif($covered)
#@headingStyle(1)<w:pPr><w:keepNext/><w:keepLines/>#border('bottom' 24 6 '0F385C')#space(300 200 420)<w:outlineLvl w:val="0"/></w:pPr>#type(true '0F385C' 44)#end
#@headingStyle(2)<w:pPr><w:keepNext/><w:keepLines/>#space(200 80 340)<w:outlineLvl w:val="1"/></w:pPr>#type(true '0F385C' 28)#end
#@headingStyle(3)#minorLook(2)#end
#elseif($report.hasChapters())
#@headingStyle(1)#sectionLook(0)#end
#@headingStyle(2)<w:pPr><w:keepNext/><w:keepLines/>#space(160 80 300)<w:outlineLvl w:val="1"/></w:pPr>#type(true '0F385C' 24)#end
#@headingStyle(3)#minorLook(2)#end
#else
#@headingStyle(1)#sectionLook(0)#end
#@headingStyle(2)#minorLook(1)#end
#end
<w:style w:type="paragraph" w:customStyle="1" w:styleId="Unnumbered"><w:name w:val="Unnumbered Chapter"/><w:basedOn w:val="Heading1"/><w:next w:val="Normal"/><w:qFormat/></w:style>
#if($covered && !$plain)
#@paragraphStyle('Title' 'Title')<w:pPr>#space(0 0 300)</w:pPr>#type(true 'FFFFFF' 46)#end
#@paragraphStyle('Subtitle' 'Subtitle')<w:pPr>#space(60 0 300)</w:pPr>#type(true '8EB8DC' 32)#end
#@paragraphStyle('Owner' 'Owner')#type(true 'FFFFFF' 22)#end
#@paragraphStyle('CoverMarking' 'Cover Marking')<w:pPr>#space(450 0 300)<w:jc w:val="center"/></w:pPr>#type(true 'FFFFFF' 22)#end
#@paragraphStyle('Strapline' 'Strapline')<w:pPr>#space(510 0 300)</w:pPr>#type(false 'FFFFFF' 38)#end
#@paragraphStyle('Partner' 'Partner')<w:pPr>#space(0 40 120)</w:pPr>#type(true '0B0C0C' 24)#end
#@paragraphStyle('CoverDates' 'Cover Dates')<w:pPr>#space(220 220 120)</w:pPr>#end
#@paragraphStyle('CoverNote' 'Cover Note')<w:pPr>#space(0 60 120)</w:pPr>#type(false '505A5F' 20)#end
#else
#@paragraphStyle('Title' 'Title')<w:pPr><w:keepNext/>#space(0 20 600)</w:pPr>#type(true '0F385C' 52)#end
#@paragraphStyle('Subtitle' 'Subtitle')<w:pPr>#space(0 220 320)</w:pPr>#type(false '0B0C0C' 24)#end
#end
#@paragraphStyle('Sender' 'Sender')<w:pPr>#space(0 0 320)</w:pPr>#type(true '0F385C' 26)#end
#@paragraphStyle('SenderContact' 'Sender Contact')<w:pPr>#if($paper.isLetter())#border('bottom' 6 8 '0F385C')#space(0 440 240)#else#space(0 200 240)#end</w:pPr>#type(false '505A5F' 19)#end
#@paragraphStyle('Subject' 'Subject')<w:pPr><w:keepNext/>#space(60 120 320)<w:outlineLvl w:val="0"/></w:pPr>#type(true '0F385C' 26)#end
#@paragraphStyle('Indented' 'Indented Text')<w:pPr><w:ind w:left="2381"/></w:pPr>#end
#@paragraphStyle('Answer' 'Answer')<w:pPr>#space(0 60 290)</w:pPr>#end
#@paragraphStyle('Label' 'Label')<w:pPr>#space(30 0 240)<w:ind w:right="170"/></w:pPr>#type(false '0B0C0C' 19)#end
#@paragraphStyle('FactLabel' 'Fact Label')<w:pPr><w:keepNext/>#space(0 0 240)<w:ind w:right="170"/></w:pPr>#type(false '505A5F' 19)#end
#@paragraphStyle('Lead' 'Lead')<w:pPr>#space(0 120 360)</w:pPr>#type(false '0B0C0C' 27)#end
#@paragraphStyle('Outcome' 'Outcome')<w:pPr>#space(0 60 400)</w:pPr>#type(true '0F385C' 34)#end
#@paragraphStyle('Note' 'Small Print')<w:pPr>#space(0 120 240)</w:pPr>#type(false '505A5F' 19)#end
#@paragraphStyle('Closing' 'Closing')<w:pPr>#border('top' 4 5 'CFD4D8')#space(160 120 290)</w:pPr>#end
#@paragraphStyle('KeyFigure' 'Key Figure')<w:pPr>#space(0 0 520)</w:pPr>#type(true '0F385C' 46)#end
#@paragraphStyle('ListBullet' 'List Bullet')<w:pPr><w:numPr><w:numId w:val="1"/></w:numPr><w:contextualSpacing/></w:pPr>#end
#@paragraphStyle('ListParagraph' 'List Paragraph')<w:pPr><w:contextualSpacing/></w:pPr>#end
#@paragraphStyle('TableText' 'Table Text')<w:pPr>#space(40 40 260)</w:pPr>#type(false '0B0C0C' 21)#end
#@paragraphStyle('TableGroup' 'Table Group')<w:pPr>#space(120 100 260)</w:pPr>#type(false '0B0C0C' 23)#end
#@paragraphStyle('TableHead' 'Table Head')<w:pPr>#space(40 40 260)</w:pPr>#type(false '505A5F' 19)#end
#@paragraphStyle('TableSmall' 'Table Small')<w:pPr>#space(40 40 240)</w:pPr>#type(false '0B0C0C' 19)#end
#@paragraphStyle('Bar' 'Bar')<w:pPr>#space(30 30 290)</w:pPr>#end
#@paragraphStyle('Gap' 'Gap')<w:pPr><w:spacing w:after="0" w:line="140" w:lineRule="exact"/></w:pPr>#end
#@paragraphStyle('Join' 'Join')<w:pPr><w:spacing w:after="0" w:line="20" w:lineRule="exact"/></w:pPr>#end
#@paragraphStyle('TOC1' 'toc 1')<w:pPr><w:pBdr><w:bottom w:val="single" w:sz="4" w:space="2" w:color="CFD4D8"/><w:between w:val="single" w:sz="4" w:space="2" w:color="CFD4D8"/></w:pBdr><w:tabs><w:tab w:val="right" w:leader="dot" w:pos="9866"/></w:tabs>#space(0 20 290)</w:pPr>#end
#@paragraphStyle('Header' 'header')<w:pPr><w:tabs><w:tab w:val="right" w:pos="9866"/></w:tabs>#space(0 0 200)</w:pPr>#type(false '505A5F' 18)#end
#@paragraphStyle('Footer' 'footer')<w:pPr><w:tabs><w:tab w:val="right" w:pos="9866"/></w:tabs>#space(0 0 200)</w:pPr>#type(false '505A5F' 18)#end
<w:style w:type="table" w:default="1" w:styleId="TableNormal"><w:name w:val="Normal Table"/></w:style>
<w:style w:type="table" w:styleId="TableGrid"><w:name w:val="Table Grid"/><w:basedOn w:val="TableNormal"/><w:tblPr><w:tblBorders>#foreach($side in ['top', 'left', 'bottom', 'right', 'insideH', 'insideV'])<w:$side w:val="single" w:sz="4" w:space="0" w:color="808080"/>#end</w:tblBorders><w:tblCellMar><w:top w:w="40" w:type="dxa"/><w:left w:w="108" w:type="dxa"/><w:right w:w="108" w:type="dxa"/></w:tblCellMar></w:tblPr><w:tblStylePr w:type="firstRow"><w:rPr><w:b/><w:bCs/></w:rPr></w:tblStylePr></w:style>
</w:styles>
