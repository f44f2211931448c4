## The Facts passage of the block in the context, as a table without borders.
#set($widths = $report.factWidths($block))
<w:tbl>#grid($widths 0 0)
#foreach($facts in $passage.rows())
#set($together = $foreach.hasNext)
<w:tr><w:trPr><w:cantSplit/></w:trPr>#foreach($width in $widths)<w:tc><w:tcPr><w:tcW w:w="$width" w:type="dxa"/><w:vAlign w:val="bottom"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="FactLabel"/><w:keepNext/></w:pPr>#if($foreach.index < $facts.size())#run($facts.get($foreach.index).label() false)#end</w:p></w:tc>#end</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>#foreach($width in $widths)<w:tc><w:tcPr><w:tcW w:w="$width" w:type="dxa"/></w:tcPr><w:p><w:pPr>#if($together)<w:keepNext/>#end<w:ind w:right="170"/></w:pPr>#if($foreach.index < $facts.size())#set($fact = $facts.get($foreach.index))#run($fact.value() $fact.bold())#end</w:p></w:tc>#end</w:tr>
#end
</w:tbl>#join()
