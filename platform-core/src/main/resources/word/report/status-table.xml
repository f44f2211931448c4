## The StatusTable in the context as passage.
#macro(below $value $colour)#if($value != '')<w:r><w:br/></w:r>#aside($value $colour)#end#end
#macro(sourceAndNote $label)#below($label.source() '505A5F')#below($label.note() '505A5F')#end
#macro(richCell $at)<w:tc><w:tcPr><w:tcW w:w="$widths.get($at)" w:type="dxa"/><w:tcBorders>#rule('bottom' 4 'CFD4D8')</w:tcBorders></w:tcPr><w:p><w:pPr>#flow('TableText' false '')#if($at > 0)<w:ind w:left="160"/>#end</w:pPr>$bodyContent</w:p></w:tc>#end
#set($widths = $report.statusWidths())
<w:tbl>#grid($widths 0 0 $passage.name())
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>#foreach($head in $passage.heads())#@headCell($foreach.index $head)#if(!$foreach.first)<w:ind w:left="160"/>#end#end#end</w:tr>
#foreach($group in $passage.groups())
#foreach($work in $group.rows())
<w:tr>#if($report.fitsOnPage($group.cells($foreach.index)))<w:trPr><w:cantSplit/></w:trPr>#end
#set($opensGroup = $foreach.first)
#@richCell(0)#if($opensGroup)#run($group.heading().text() true)#sourceAndNote($group.heading())#end#end
#@richCell(1)#run($work.what().text() false)#sourceAndNote($work.what())#end
#@richCell(2)#run($work.detail() false)#end
#@richCell(3)#if($work.urgent())#coloured($work.date() 'B4260F' true)#else#coloured($work.date() '6B4500' true)#end#below($work.dateNote() '505A5F')#end
</w:tr>
#end
#end
</w:tbl>#gap()
