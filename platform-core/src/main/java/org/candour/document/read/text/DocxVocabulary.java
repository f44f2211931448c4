package org.candour.document.read.text;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * What the Word reader understands, and what it can safely pass over. Anything else gets a remark.
 */
final class DocxVocabulary {
  static final Set<String> DELETED = names("del moveFrom cellDel");

  /** Elements whose content is read as if they were not there. */
  static final Set<String> WRAPPERS =
      names("body sdt sdtContent customXml smartTag hyperlink fldSimple ins moveTo dir");

  static final Set<String> REVISIONS =
      names(
          """
      ins del moveFrom moveTo cellIns cellDel cellMerge rPrChange pPrChange tcPrChange trPrChange
      tblPrChange tblPrExChange numberingChange""");

  /** Elements that show nothing themselves. */
  static final Set<String> HARMLESS_CONTENT =
      names(
          """
      pPr rPr tcPr trPr tblPr tblPrEx tblGrid sectPr sdtPr sdtEndPr smartTagPr customXmlPr fldData
      background bookmarkStart bookmarkEnd proofErr permStart permEnd commentRangeStart
      commentRangeEnd moveFromRangeStart moveFromRangeEnd moveToRangeStart moveToRangeEnd
      customXmlInsRangeStart customXmlInsRangeEnd customXmlDelRangeStart customXmlDelRangeEnd
      lastRenderedPageBreak softHyphen annotationRef footnoteRef endnoteRef separator
      continuationSeparator delInstrText pgNum""");

  /** The properties that decide what is read: of runs, of paragraphs, then of tables. */
  private static final Set<String> UNDERSTOOD =
      names(
          """
      rStyle rFonts vanish color textFill highlight shd sz szCs cs rtl w spacing position vertAlign
      strike dstrike
      pStyle rPr numPr outlineLvl ind framePr sectPr
      tblStyle tblLook tblStyleRowBandSize tblStyleColBandSize tblInd gridBefore gridSpan vMerge
      hMerge hidden trHeight""");

  /** The properties that change neither the words nor whether they can be seen. */
  private static final Set<String> HARMLESS =
      names(
          """
      b bCs i iCs u caps smallCaps outline shadow emboss imprint effect em bdr kern lang noProof
      snapToGrid webHidden specVanish oMath ligatures numForm numSpacing stylisticSets cntxtAlts
      textOutline reflection
      keepNext keepLines pageBreakBefore widowControl suppressLineNumbers pBdr tabs jc bidi
      suppressAutoHyphens kinsoku wordWrap overflowPunct topLinePunct autoSpaceDE autoSpaceDN
      adjustRightInd contextualSpacing mirrorIndents suppressOverlap textDirection textAlignment
      textboxTightWrap divId cnfStyle collapsed
      tblW tblBorders tblLayout tblCellMar tblCellSpacing tblCaption tblDescription tblpPr tblOverlap
      gridAfter wBefore wAfter cantSplit tblHeader tcW tcBorders tcMar noWrap vAlign
      hideMark headers""");

  /** Fields that show nothing, or nothing that matters, when they are stored without a result. */
  static final Pattern HARMLESS_FIELD =
      Pattern.compile("(?i)\\s*(XE|TC|TA|RD|SET|SEQ|ADDIN|PRIVATE|PAGE|NUMPAGES|FORMTEXT)\\b");

  private DocxVocabulary() {}

  static boolean isKnown(DocxNode property) {
    return switch (property.name) {
      case "bidiVisual" -> !property.isOn();
      case "textFill" -> !property.has("gradFill");
      // A diagonal line may cross the cell out.
      case "tcBorders" ->
          property.find("tl2br", "tr2bl").stream()
              .allMatch(line -> line.value().matches("nil|none"));
      default ->
          UNDERSTOOD.contains(property.name)
              || HARMLESS.contains(property.name)
              || REVISIONS.contains(property.name);
    };
  }

  private static Set<String> names(String list) {
    return Set.of(list.split("\\s+", -1));
  }
}
