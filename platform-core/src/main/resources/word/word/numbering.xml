<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<w:numbering xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
  <w:abstractNum w:abstractNumId="0">
    <w:multiLevelType w:val="hybridMultilevel"/>
    <w:lvl w:ilvl="0"><w:start w:val="1"/><w:numFmt w:val="bullet"/><w:pStyle w:val="ListBullet"/><w:lvlText w:val="•"/><w:lvlJc w:val="left"/><w:pPr><w:ind w:left="360" w:hanging="360"/></w:pPr></w:lvl>
  </w:abstractNum>
#foreach($list in $lists.numberings())
  <w:abstractNum w:abstractNumId="$list.id()">
    <w:multiLevelType w:val="hybridMultilevel"/>
#foreach($depth in [0..$list.depth()])
    <w:lvl w:ilvl="$depth"><w:start w:val="$list.start()"/><w:numFmt w:val="$list.format()"/><w:lvlText w:val="#if($foreach.last)$list.pattern()#end"/><w:lvlJc w:val="left"/><w:pPr><w:ind w:left="$list.indent()" w:hanging="425"/></w:pPr></w:lvl>
#end
  </w:abstractNum>
#end
  <w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>
#foreach($list in $lists.numberings())
  <w:num w:numId="$list.id()"><w:abstractNumId w:val="$list.id()"/></w:num>
#end
</w:numbering>
