## The Table passage of the block in the context.
#set($widths = $report.widths($passage, $block))
#set($tableColumns = $passage.columns())
#set($short = $block.isShort())
#set($grouped = $passage.hasGroups())
#set($inset = $passage.hasMarkedRows())
#macro(placeInCell $at)#if($at == 0 && $inset)<w:ind w:left="113"/>#elseif($at > 0)<w:ind w:left="160"/>#end#if($tableColumns.get($at).rightAligned())<w:jc w:val="right"/>#end#end
#foreach($cells in $passage.rows())
#set($tableRow = $passage.row($foreach.index))
#set($total = $passage.isTotal($foreach.index))
#set($together = $short && $foreach.hasNext)
#@tablePart($block.rowId($foreach.index) $foreach.first)#grid($widths 0 0 $passage.name())
#if($passage.hasHeads())<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>#foreach($head in $passage.heads())#@headCell($foreach.index $head)#placeInCell($foreach.index)#end#end</w:tr>#end
#end
<w:tr>#if($report.fitsOnPage($cells))<w:trPr><w:cantSplit/></w:trPr>#end
#foreach($content in $tableRow.cells())
<w:tc><w:tcPr><w:tcW w:w="$widths.get($foreach.index)" w:type="dxa"/><w:tcBorders>#if($total)#rule('bottom' 6 '505A5F')#elseif($tableRow.opensGroup())#rule('top' 4 'CFD4D8')#elseif(!$grouped)#rule('bottom' 4 'CFD4D8')#end</w:tcBorders>#if($tableRow.isMarked())#fill('0F385C')#end</w:tcPr>
<w:p><w:pPr>#flow($report.cellStyle($passage, $tableRow) $together '')#placeInCell($foreach.index)</w:pPr>
#if($tableRow.isMarked())
#coloured($content.text() 'FFFFFF' true)#noteBelow($content.text() $content.note() 'FFFFFF')
#else
#set($strong = $total || $content.isBold())
#if($content.isUrgent())#coloured($content.text() 'B4260F' true)#else#run($content.text() $strong)#end#noteBelow($content.text() $content.note() '505A5F')
#end
</w:p></w:tc>
#end
</w:tr>
#end
</w:tbl>#gap()
