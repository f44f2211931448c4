package org.candour.document.read.table;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ddf.EscherClientAnchorRecord;
import org.apache.poi.ddf.EscherOptRecord;
import org.apache.poi.hssf.record.AutoFilterInfoRecord;
import org.apache.poi.hssf.record.CFHeaderBase;
import org.apache.poi.hssf.record.CFRule12Record;
import org.apache.poi.hssf.record.CFRuleBase;
import org.apache.poi.hssf.record.CommonObjectDataSubRecord;
import org.apache.poi.hssf.record.ContinueRecord;
import org.apache.poi.hssf.record.DrawingRecord;
import org.apache.poi.hssf.record.HeaderFooterBase;
import org.apache.poi.hssf.record.MergeCellsRecord;
import org.apache.poi.hssf.record.NoteRecord;
import org.apache.poi.hssf.record.ObjRecord;
import org.apache.poi.hssf.record.WindowTwoRecord;
import org.apache.poi.ss.formula.ptg.Ptg;
import org.apache.poi.ss.formula.ptg.RefNPtg;
import org.apache.poi.ss.formula.ptg.RefPtg;
import org.apache.poi.ss.formula.ptg.ScalarConstantPtg;
import org.apache.poi.ss.formula.ptg.ValueOperatorPtg;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.util.LittleEndian;
import org.candour.document.read.office.ExcelText;
import org.candour.document.read.table.SheetGrid.Corner;

/** Reads all of an .xls worksheet but its cells. Whatever is not listed here gives a remark. */
final class XlsOverlays {
  /** The numbers of the records that do not change what a cell shows. */
  private static final Set<Integer> HARMLESS =
      Stream.of(
              "00C 00D 00E 00F 010 011 05E 05F 221 236 4BC", // calculation
              "01A 01B 026 027 028 029 02A 02B 033 04D 082 083 084 0A1 89C", // printing
              "012 013 063 0DD 867 868", // protection
              "01D 041 055 080 081 08C 099 0A0 0ED 0EF 1AA 1AB 862 88B 8C8", // views
              "090 09B 09E 87E 87F 895 1B2 1BE 1B8 800", // sorting, filters, validation and
              // links
              "0D7 200 20B 1BA 1B6 871 872 878") // indexes, and details of objects and lists
          .flatMap(group -> Arrays.stream(group.split(" ")))
          .map(HexFormat::fromHexDigits)
          .collect(Collectors.toUnmodifiableSet());

  private static final int TABLE_FORMAT = 0x877;
  private static final int SHAPE_HEADER = 8;
  private static final int ANCHOR_LENGTH = 18;
  private static final int FILL_FLAGS = 0x1BF;
  private static final int FILLED = 0x10;
  private static final int ADDED_BY_EXCEL = 0x100;

  private final XlsStyles styles;
  private final SheetGrid grid;
  private List<CellRangeAddress> ranges = List.of();
  private byte[] drawing = new byte[0];
  private int filterButtons;

  XlsOverlays(XlsStyles styles, SheetGrid grid) {
    this.styles = styles;
    this.grid = grid;
  }

  void accept(org.apache.poi.hssf.record.Record next) {
    if (next instanceof MergeCellsRecord found) {
      IntStream.range(0, found.getNumAreas()).mapToObj(found::getAreaAt).forEach(grid::merge);
    } else if (next instanceof NoteRecord note) {
      grid.remark(note.getRow(), note.getColumn(), SheetRemarks.COMMENT);
    } else if (next instanceof CFHeaderBase header) {
      ranges = List.of(header.getCellRanges());
    } else if (next instanceof CFRuleBase rule) {
      readRule(rule);
    } else if (next instanceof DrawingRecord found) {
      drawing = found.getRecordData();
    } else if (next instanceof ContinueRecord found) {
      drawing = found.getData();
    } else if (next instanceof ObjRecord found
        && found.getSubRecords().get(0) instanceof CommonObjectDataSubRecord object) {
      readObject(object);
    } else if (next instanceof AutoFilterInfoRecord filter) {
      filterButtons = filter.getNumEntries();
    } else if (next instanceof WindowTwoRecord view) {
      if (!view.getDisplayZeros()) {
        grid.hideZeros();
      }
    } else if (next instanceof HeaderFooterBase header) {
      if (ExcelText.headerHasWords(header.getText())) {
        grid.remark(SheetRemarks.PAGE_HEADER);
      }
    } else if (next.getSid() == TABLE_FORMAT) {
      grid.remark(SheetRemarks.TABLE_STYLE);
    } else if (!HARMLESS.contains((int) next.getSid())) {
      grid.remark(SheetRemarks.UNKNOWN);
    }
  }

  private void readRule(CFRuleBase rule) {
    if (rule instanceof CFRule12Record newer
        && ((newer.containsMultiStateBlock() && newer.getMultiStateFormatting().isIconOnly())
            || (newer.containsDataBarBlock() && newer.getDataBarFormatting().isIconOnly()))) {
      grid.rule(ranges, ConditionalRule.NO_NUMBERS);
    }
    for (CellRangeAddress range : ranges) {
      String first = formula(rule.getParsedExpression1(), range);
      Condition condition =
          switch (rule.getConditionType()) {
            case CFRuleBase.CONDITION_TYPE_CELL_VALUE_IS ->
                Condition.cellIs(
                    rule.getComparisonOperation(),
                    first,
                    formula(rule.getParsedExpression2(), range),
                    range);
            case CFRuleBase.CONDITION_TYPE_FORMULA -> Condition.parse(first, range);
            default -> {
              grid.remark(SheetRemarks.CONDITIONAL);
              yield Condition.UNDECIDED;
            }
          };
      grid.rule(List.of(range), new ConditionalRule(condition, styles.ofRule(rule), true));
    }
  }

  /** Writes out a value or a comparison for the first cell of the range. Anything else is "?". */
  private static String formula(Ptg[] tokens, CellRangeAddress range) {
    if (tokens.length == 3 && tokens[2] instanceof ValueOperatorPtg operator) {
      return operator.toFormulaString(
          new String[] {operand(tokens[0], range), operand(tokens[1], range)});
    }
    return tokens.length == 1 ? operand(tokens[0], range) : "?";
  }

  private static String operand(Ptg token, CellRangeAddress range) {
    if (token instanceof RefNPtg offset) {
      return new CellReference(
              (offset.getRow() + (offset.isRowRelative() ? range.getFirstRow() : 0)) & 0xFFFF,
              (offset.getColumn() + (offset.isColRelative() ? range.getFirstColumn() : 0)) & 0xFF,
              !offset.isRowRelative(),
              !offset.isColRelative())
          .formatAsString();
    }
    return token instanceof ScalarConstantPtg
            || (token instanceof RefPtg fixed && !fixed.isRowRelative() && !fixed.isColRelative())
        ? token.toFormulaString()
        : "?";
  }

  private void readObject(CommonObjectDataSubRecord object) {
    switch (object.getObjectType()) {
      case CommonObjectDataSubRecord.OBJECT_TYPE_COMMENT -> {}
      case CommonObjectDataSubRecord.OBJECT_TYPE_COMBO_BOX,
          CommonObjectDataSubRecord.OBJECT_TYPE_CHECKBOX,
          CommonObjectDataSubRecord.OBJECT_TYPE_OPTION_BUTTON -> {
        filterButtons--;
        if (filterButtons < 0 && (object.getOption() & ADDED_BY_EXCEL) == 0) {
          grid.remark(SheetRemarks.CONTROLS);
        }
      }
      case CommonObjectDataSubRecord.OBJECT_TYPE_LINE -> grid.remark(SheetRemarks.DRAWING);
      default -> {
        grid.remark(SheetRemarks.DRAWING);
        cover(object.getObjectType() == CommonObjectDataSubRecord.OBJECT_TYPE_PICTURE);
      }
    }
  }

  /**
   * Finds the object's place in the fragment of drawing before it, which POI cannot parse alone.
   */
  private void cover(boolean picture) {
    boolean filled = true;
    int at = 0;
    while (at + SHAPE_HEADER <= drawing.length) {
      int options = word(at);
      short type = (short) word(at + 2);
      long length =
          (options & 0xF) == 0xF
              ? 0
              : LittleEndian.getUInt(drawing, at + 4); // a container is entered
      at += SHAPE_HEADER;
      if (at + length > drawing.length) {
        return;
      }
      if (type == EscherOptRecord.RECORD_ID) {
        filled =
            IntStream.iterate(at, property -> property + 6)
                .limit(options >> 4)
                .noneMatch(
                    property ->
                        word(property) == FILL_FLAGS
                            && (word(property + 4) & ~word(property + 2) & FILLED) != 0);
      } else if (type == EscherClientAnchorRecord.RECORD_ID
          && length >= ANCHOR_LENGTH
          && (filled || picture)) {
        grid.cover(corner(at + 2), corner(at + 10));
      }
      at += (int) length;
    }
  }

  private Corner corner(int at) {
    int column = word(at);
    int row = word(at + 4);
    return new Corner(
        row,
        grid.rows.size(row) * word(at + 6) / 256,
        column,
        grid.columns.size(column) * word(at + 2) / 1024);
  }

  private int word(int at) {
    return LittleEndian.getUShort(drawing, at);
  }
}
