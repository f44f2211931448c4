## The StatusTable in the context as passage.
#macro(coloured $value $colour $bold)<w:r><w:rPr>#if($bold)<w:b/>#end<w:color w:val="$colour"/></w:rPr>#words($value)</w:r>#end
#macro(below $value $colour)#if($value != '')<w:r><w:br/></w:r>#coloured($value $colour false)#end#end
#macro(sourceAndNote $label)#below($label.source() '484949')#below($label.note() '484949')#end
#macro(richCell $at)<w:tc><w:tcPr><w:tcW w:w="$widths.get($at)" w:type="dxa"/><w:tcBorders>#rule('bottom' 6 'CECECE')</w:tcBorders></w:tcPr><w:p><w:pPr>#flow($cellStyle false '')#if($at > 0)<w:ind w:left="160"/>#end</w:pPr>$bodyContent</w:p></w:tc>#end
#set($widths = $report.statusWidths())
#set($numeric = [false, false, false, false])
#set($cellStyle = 'TableText')
<w:tbl>#grid($widths 0 0 $passage.name())
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>#foreach($head in $passage.heads())#cell($foreach.index $head true true)#end</w:tr>
#foreach($group in $passage.groups())
#foreach($work in $group.rows())
<w:tr>#if($report.fitsOnPage($group.cells($foreach.index)))<w:trPr><w:cantSplit/></w:trPr>#end
#set($opensGroup = $foreach.first)
#@richCell(0)#if($opensGroup)#run($group.heading().text() true)#sourceAndNote($group.heading())#end#end
#@richCell(1)#run($work.what().text() false)#sourceAndNote($work.what())#end
#cell(2 $work.detail() false false)
#@richCell(3)#if($work.urgent())#coloured($work.date() 'B4260F' true)#else#coloured($work.date() '6B4500' true)#end#below($work.dateNote() '484949')#end
</w:tr>
#end
#end
</w:tbl>#gap()
