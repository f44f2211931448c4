## The StatusTable in the context as passage.
#macro(coloured $value $colour $bold)<w:r><w:rPr>#if($bold)<w:b/>#end<w:color w:val="$colour"/></w:rPr>#words($value)</w:r>#end
#macro(below $value $colour)#if($value != '')<w:r><w:br/></w:r>#coloured($value $colour false)#end#end
#macro(richCell $at)<w:tc><w:tcPr><w:tcW w:w="$widths.get($at)" w:type="dxa"/><w:tcBorders>#rule('bottom' 6 'CECECE')</w:tcBorders></w:tcPr><w:p><w:pPr>#flow($cellStyle false '')#if($at > 0)<w:ind w:left="160"/>#end</w:pPr>$bodyContent</w:p></w:tc>#end
#set($widths = $report.statusWidths())
#set($numeric = [false, false, false, false])
#set($cellStyle = 'TableText')
<w:tbl>#grid($widths 0 0 $passage.name())
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>#foreach($head in $passage.heads())#cell($foreach.index $head true true)#end</w:tr>
#foreach($group in $passage.groups())
<w:tr><w:trPr><w:cantSplit/></w:trPr><w:tc><w:tcPr><w:gridSpan w:val="4"/>#fill('E8F1F8')</w:tcPr><w:p><w:pPr>#flow($cellStyle true '')<w:ind w:left="120"/></w:pPr>#coloured($group.heading() '0F385C' true)</w:p></w:tc></w:tr>
#foreach($work in $group.rows())
<w:tr>#if($report.fitsOnPage($work.cells()))<w:trPr><w:cantSplit/></w:trPr>#end
#@richCell(0)#run($work.title() false)#below($work.source() '484949')#end
#cell(1 $work.owner() false false)#cell(2 $work.date() false false)
#@richCell(3)#if($work.urgent())#coloured($work.status() 'B4260F' true)#else#coloured($work.status() '6B4500' true)#end#below($work.reason() '0B0C0C')#end
</w:tr>
#end
#end
</w:tbl>#gap()
