<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
#macro(text $lines)<w:r>#foreach($line in $lines)#if($foreach.index > 0)<w:br/>#end<w:t xml:space="preserve">$line</w:t>#end</w:r>#end
<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">
<w:body>
#foreach($piece in $pieces)
#if($piece.image.isPresent())
#set($image = $piece.image.get())
<w:p>#parse('word/image.xml')</w:p>
#elseif(!$piece.items.isEmpty())
#foreach($item in $piece.items)<w:p><w:pPr><w:pStyle w:val="$piece.style"/><w:numPr><w:ilvl w:val="$item.depth()"/><w:numId w:val="$item.numbering()"/></w:numPr></w:pPr>#text($item.lines())</w:p>#end
#elseif($piece.rows.isEmpty())
<w:p><w:pPr><w:pStyle w:val="$piece.style"/></w:pPr>#text($piece.lines)</w:p>
#else
#set($headed = $piece.hasHeads())
#set($dense = $piece.isDense())
<w:tbl><w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="5000" w:type="pct"/><w:tblLook #if($headed)w:val="0020" w:firstRow="1"#{else}w:val="0000" w:firstRow="0"#end w:lastRow="0" w:firstColumn="0" w:lastColumn="0" w:noHBand="1" w:noVBand="1"/><w:tblCaption w:val="$piece.style"/></w:tblPr>
#set($widths = $piece.widths())
#set($blank = $piece.isBlank())
<w:tblGrid>#foreach($width in $widths)<w:gridCol w:w="$width"/>#end</w:tblGrid>
#foreach($row in $piece.rows)
#if($blank && $headed && $foreach.first)
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>#foreach($cell in $row)<w:tc><w:tcPr><w:tcW w:w="$widths.get($foreach.index)" w:type="dxa"/><w:shd w:val="clear" w:color="auto" w:fill="E8F1F8"/></w:tcPr><w:p><w:pPr><w:keepNext/></w:pPr>#foreach($line in $cell)<w:r>#if(!$foreach.first)<w:rPr><w:b w:val="0"/><w:sz w:val="20"/></w:rPr><w:br/>#end<w:t xml:space="preserve">$line</w:t></w:r>#end</w:p></w:tc>#end</w:tr>
#elseif($headed || !$foreach.first)
<w:tr><w:trPr>#if($blank)<w:trHeight w:val="680"/>#elseif($piece.fitsOnPage($row))<w:cantSplit/>#end#if($foreach.index == 0)<w:tblHeader/>#end</w:trPr>#foreach($cell in $row)<w:tc><w:tcPr><w:tcW w:w="$widths.get($foreach.index)" w:type="dxa"/></w:tcPr><w:p>#if($dense)<w:pPr><w:pStyle w:val="TableSmall"/></w:pPr>#end#text($cell)</w:p></w:tc>#end</w:tr>
#end
#end
</w:tbl>
<w:p/>
#end
#end
#parse('word/section.xml')
</w:body>
</w:document>
