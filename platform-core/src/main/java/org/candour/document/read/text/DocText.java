package org.candour.document.read.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.poi.ddf.DefaultEscherRecordFactory;
import org.apache.poi.ddf.EscherContainerRecord;
import org.apache.poi.ddf.EscherOptRecord;
import org.apache.poi.ddf.EscherPropertyTypes;
import org.apache.poi.ddf.EscherSimpleProperty;
import org.apache.poi.hwpf.HWPFDocument;
import org.apache.poi.hwpf.OldWordFileFormatException;
import org.apache.poi.hwpf.model.CHPX;
import org.apache.poi.hwpf.model.FFData;
import org.apache.poi.hwpf.model.FSPA;
import org.apache.poi.hwpf.model.FSPADocumentPart;
import org.apache.poi.hwpf.model.FSPATable;
import org.apache.poi.hwpf.model.NilPICFAndBinData;
import org.apache.poi.hwpf.model.PAPX;
import org.apache.poi.hwpf.usermodel.HWPFList;
import org.apache.poi.hwpf.usermodel.OfficeDrawing;
import org.apache.poi.hwpf.usermodel.Range;
import org.apache.poi.util.LittleEndian;
import org.candour.document.read.text.DocumentText.Feature;
import org.candour.document.read.visible.Appearance;
import org.candour.document.read.visible.VisibleText;
import org.candour.document.worker.UnreadableFileException;
import org.candour.document.worker.UnreadableFileException.Reason;
import org.jspecify.annotations.Nullable;

/** Reads a Word 97 to 2003 document. */
final class DocText {
  private static final char PICTURE = 0x01;
  private static final char NOTE = 0x02;
  private static final char COMMENT = 0x05;
  private static final char END_OF_CELL = 0x07;
  private static final char SHAPE = 0x08;
  private static final char FIELD_START = 0x13;
  private static final char FIELD_RESULT = 0x14;
  private static final char FIELD_END = 0x15;
  private static final char OPTIONAL_HYPHEN = 0x1F;
  private static final int NO_WRAPPING = 3;
  private static final int FROM_PARAGRAPH = 2;
  private static final int LEAST_BOX_TWIPS = 120;
  private static final int FROM_COLUMN = 2;
  private static final int GROWS_TO_FIT = 2;
  private static final int LEVELS = 9;
  private static final int LAST_LIST = 0x7FE;

  /** Where the file's header says where to find the starts of the text boxes. */
  private static final int TEXT_BOX_TABLE = 0x25A;

  private static final int DRAWING_TABLE = 0x22A;

  private static final Map<Integer, String> NUMBER_FORMATS =
      Map.of(
          0,
          "decimal",
          1,
          "upperRoman",
          2,
          "lowerRoman",
          3,
          "upperLetter",
          4,
          "lowerLetter",
          22,
          "decimalZero");

  private final HWPFDocument document;
  private final TextCollector text;
  private final DocProperties properties;
  private final NavigableMap<Integer, PAPX> paragraphsByEnd = new TreeMap<>();
  private final NavigableMap<Integer, CHPX> runsByEnd = new TreeMap<>();
  private final Map<Integer, FSPA> shapes = new HashMap<>();
  private final Map<Integer, EscherContainerRecord> drawings = new HashMap<>();
  private final Map<Integer, NavigableMap<Integer, Integer>> counters = new HashMap<>();
  private final Set<List<Integer>> restarted = new HashSet<>();
  private final Set<Integer> boxesRead = new HashSet<>();

  private DocText(HWPFDocument document, TextCollector text) {
    this.document = document;
    this.text = text;
    this.properties = new DocProperties(document);
    document
        .getParagraphTable()
        .getParagraphs()
        .forEach(each -> paragraphsByEnd.put(each.getEnd(), each));
    document
        .getCharacterTable()
        .getTextRuns()
        .forEach(each -> runsByEnd.putIfAbsent(each.getEnd(), each));
  }

  static void read(byte[] file, TextCollector text) throws IOException, UnreadableFileException {
    try (HWPFDocument document = new HWPFDocument(new ByteArrayInputStream(file))) {
      new DocText(document, text).read();
    } catch (OldWordFileFormatException e) {
      throw new UnreadableFileException(Reason.UNSUPPORTED);
    }
  }

  private void read() {
    findShapes(
        FSPADocumentPart.MAIN,
        document.getRange(),
        document.getOfficeDrawingsMain().getOfficeDrawings());
    findShapes(
        FSPADocumentPart.HEADER,
        document.getHeaderStoryRange(),
        document.getOfficeDrawingsHeaders().getOfficeDrawings());
    Story body = new Story(text);
    body.paper(pageColour());
    for (var stored : document.getSectionTable().getSections()) {
      var section = stored.getSectionProperties();
      body.page.include(
          section.getXaPage() / 20.0, section.getYaPage() / 20.0, section.getDxaLeft() / 20.0);
      body.page.hasColumns |= section.getCcolM1() > 0;
    }
    read(document.getHeaderStoryRange(), body.margin());
    text.startBody();
    read(document.getRange(), body);
    for (int box = 1; box <= textBoxes(); box++) {
      readTextBox(box, body);
    }
    body.finish();
    text.endBody();
    read(document.getFootnoteRange(), body.margin());
    read(document.getEndnoteRange(), body.margin());
  }

  private void read(Range range, Story story) {
    read(range.getStartOffset(), range.getEndOffset(), story);
    story.finish();
  }

  private void read(int start, int end, Story story) {
    Deque<WordField> fields = new ArrayDeque<>();
    int at = start;
    for (PAPX stored : paragraphsByEnd.tailMap(start, false).values()) {
      if (at >= end) {
        break;
      }
      int last = Math.min(end, stored.getEnd()) - 1;
      DocProperties.OfParagraph paragraph =
          properties.paragraph(stored.getIstd(), stored.getGrpprl());
      if (paragraph.unknown && last > at) {
        story.remark(Remarks.UNKNOWN_FORMAT);
      }
      if (paragraph.endsRow) {
        if (paragraph.unknown) {
          story.remarkOnRow(Remarks.UNKNOWN_FORMAT);
        }
        story.endRow(paragraph.depth, paragraph.cells, paragraph.rowHeight);
      } else {
        readParagraph(at, last, paragraph, fields, story);
      }
      at = last + 1;
    }
  }

  private void readParagraph(
      int start,
      int last,
      DocProperties.OfParagraph paragraph,
      Deque<WordField> fields,
      Story story) {
    TextFormat mark = runAt(last, paragraph).format;
    if (paragraph.list > 0 && paragraph.list <= LAST_LIST && !mark.deleted) {
      number(paragraph, mark, story);
    }
    for (int at = start; at < last; ) {
      int end = Math.min(last, Objects.requireNonNullElse(runsByEnd.higherKey(at), last));
      readRun(at, end, runAt(at, paragraph), fields, story);
      at = end;
    }
    story.layOut(paragraph.layout, mark);
    story.endParagraph(paragraph.depth, paragraph.shading, paragraph.isHeading());
    if (paragraph.endsCell || document.getText().charAt(last) == END_OF_CELL) {
      story.endCell(paragraph.depth);
    }
  }

  private DocProperties.OfRun runAt(int at, DocProperties.OfParagraph paragraph) {
    Map.Entry<Integer, CHPX> run = runsByEnd.higherEntry(at);
    return properties.run(paragraph.style, run == null ? new byte[0] : run.getValue().getGrpprl());
  }

  private void readRun(
      int start, int end, DocProperties.OfRun run, Deque<WordField> fields, Story story) {
    if (run.inserted) {
      text.note(Feature.TRACKED_CHANGES);
    }
    StringBuilder all = document.getText();
    for (int at = start; at < end; ) {
      char first = all.charAt(at);
      int next = at + 1;
      while (first >= ' ' && next < end && all.charAt(next) >= ' ') {
        next++;
      }
      if (first == FIELD_START) {
        fields.push(new WordField());
      } else if (first == FIELD_RESULT && !fields.isEmpty()) {
        fields.element().hasResult = true;
      } else if (first == FIELD_END && !fields.isEmpty()) {
        WordField ended = fields.pop();
        if (isShown(fields)) {
          ended.end(story, run.format);
        }
      } else if (isShown(fields)) {
        show(at, all.substring(at, next), run, story);
      } else if (first == PICTURE) {
        readFormField(run.dataOffset, fields.element());
      } else {
        fields.element().instruction.append(all, at, next);
      }
      at = next;
    }
  }

  private static boolean isShown(Deque<WordField> fields) {
    return fields.stream().allMatch(field -> field.hasResult && !field.drawsItself());
  }

  private void show(int at, String content, DocProperties.OfRun run, Story story) {
    boolean drawn = !run.format.hidden && !run.format.deleted;
    switch (content.charAt(0)) {
      case OPTIONAL_HYPHEN -> {}
      case COMMENT -> text.note(Feature.COMMENTS);
      case NOTE -> {
        if (drawn && at < document.getRange().getEndOffset()) {
          story.remark(Remarks.FOOTNOTE);
        }
      }
      case PICTURE -> {
        if (drawn && !shapes.containsKey(at - 1)) {
          story.picture();
        }
      }
      case SHAPE -> shape(at, drawn, story);
      default -> {
        if (run.symbol == 0) {
          story.append(content, run.format);
        } else {
          run.format.font = run.symbolFont;
          story.append(String.valueOf(run.symbol).repeat(content.length()), run.format);
        }
      }
    }
  }

  /** Reads the settings of a check box or drop-down: FFData, in [MS-DOC] 2.9.78. */
  private void readFormField(int offset, WordField field) {
    if (offset < 0 || !field.instruction.toString().strip().matches("FORMCHECKBOX|FORMDROPDOWN")) {
      return;
    }
    byte[] data = new NilPICFAndBinData(document.getDataStream(), offset).getBinData();
    field.type = data[4] & 3;
    field.chosen = (data[4] >> 2) & 31;
    field.initial = LittleEndian.getUShort(data, 14 + 2 * LittleEndian.getUShort(data, 10));
    if (field.type == WordField.DROP_DOWN) {
      field.entries.addAll(List.of(new FFData(data, 0).getDropList()));
    }
  }

  private void number(DocProperties.OfParagraph paragraph, TextFormat mark, Story story) {
    String label;
    try {
      label = nextLabel(paragraph.list, (char) paragraph.level);
    } catch (RuntimeException undefined) {
      story.remark(Remarks.NUMBER);
      return;
    }
    mark.font = "";
    story.label(label, mark);
  }

  private String nextLabel(int index, char level) {
    HWPFList list = new HWPFList(document.getStyleSheet(), document.getListTables(), index);
    NavigableMap<Integer, Integer> counts =
        counters.computeIfAbsent(list.getLsid(), id -> new TreeMap<>());
    counts
        .tailMap(
            (int) level,
            list.isStartAtOverridden(level) && restarted.add(List.of(index, (int) level)))
        .clear();
    counts.merge((int) level, list.getStartAt(level), (last, first) -> last + 1);
    StringBuilder label = new StringBuilder();
    list.getNumberText(level)
        .chars()
        .forEach(
            c ->
                label.append(
                    c >= LEVELS
                        ? Character.toString(c)
                        : ListNumbers.format(
                            counts.getOrDefault(c, list.getStartAt((char) c)),
                            Objects.requireNonNull(
                                NUMBER_FORMATS.get(list.getNumberFormat((char) c))))));
    return label.toString();
  }

  private void findShapes(FSPADocumentPart part, Range range, Collection<OfficeDrawing> drawn) {
    FSPATable table =
        new FSPATable(document.getTableStream(), document.getFileInformationBlock(), part);
    for (int at = range.getStartOffset(); at < range.getEndOffset(); at++) {
      FSPA shape = table.getFspaFromCp(at - range.getStartOffset());
      if (shape != null) {
        shapes.put(at, shape);
      }
    }
    drawn.forEach(each -> drawings.put(each.getShapeId(), each.getOfficeArtSpContainer()));
  }

  private void shape(int at, boolean drawn, Story story) {
    FSPA shape = shapes.get(at);
    if (shape == null) {
      story.picture();
      return;
    }
    int box =
        at < document.getRange().getEndOffset()
            ? option(shape, EscherPropertyTypes.TEXT__TEXTID, 0) >> 16
            : 0;
    if (!drawn) {
      boxesRead.add(box);
      return;
    }
    boolean filled =
        (option(shape, EscherPropertyTypes.FILL__NOFILLHITTEST, 0) & 0x100010) != 0x100000;
    boolean inline = document.getText().charAt(at + 1) == PICTURE;
    double width = (shape.getXaRight() - shape.getXaLeft()) / 20.0;
    double height = (shape.getYaBottom() - shape.getYaTop()) / 20.0;
    int fill =
        filled
            ? TextFormat.windowsColour(
                option(shape, EscherPropertyTypes.FILL__FILLCOLOR, Appearance.WHITE))
            : TextFormat.NONE;
    Story inside = null;
    if (box > 0 && shape.getXaRight() - shape.getXaLeft() < LEAST_BOX_TWIPS) {
      boxesRead.add(box);
      text.note(Feature.UNSEEN_TEXT);
      story.remark(VisibleText.CONCEALED);
    } else if (box > 0 && box <= textBoxes()) {
      inside = story.attach();
      inside.paper(fill);
      if ((option(shape, EscherPropertyTypes.TEXT__SIZE_TEXT_TO_FIT_SHAPE, 0) & GROWS_TO_FIT)
          == 0) {
        inside.fixSize(width, height);
      }
      readTextBox(box, inside);
    } else {
      story.picture();
    }
    if (shape.getWr() == NO_WRAPPING && !inline && (filled || box == 0)) {
      boolean upright = option(shape, EscherPropertyTypes.TRANSFORM__ROTATION, 0) == 0;
      story.shape(
          new StoryLayout.Floating(
              shape.getBx() == FROM_COLUMN ? shape.getXaLeft() / 20.0 : Double.NaN,
              width,
              upright && shape.getBy() == FROM_PARAGRAPH ? shape.getYaTop() / 20.0 : Double.NaN,
              height,
              shape.isFBelowText(),
              fill,
              inside));
    }
  }

  private int option(FSPA shape, EscherPropertyTypes type, int otherwise) {
    return option(drawings.get(shape.getSpid()), type, otherwise);
  }

  private static int option(
      @Nullable EscherContainerRecord drawing, EscherPropertyTypes type, int otherwise) {
    EscherOptRecord options =
        drawing == null ? null : drawing.getChildById(EscherOptRecord.RECORD_ID);
    return options != null && options.lookup(type) instanceof EscherSimpleProperty found
        ? found.getPropertyValue()
        : otherwise;
  }

  /** The table has 26 bytes for each box, and for a last one that is not used. */
  private int textBoxes() {
    return LittleEndian.getInt(document.getMainStream(), TEXT_BOX_TABLE + 4) / 26 - 1;
  }

  private void readTextBox(int box, Story story) {
    if (boxesRead.add(box)) {
      int entry = LittleEndian.getInt(document.getMainStream(), TEXT_BOX_TABLE) + 4 * box;
      int first = document.getMainTextboxRange().getStartOffset();
      read(
          first + LittleEndian.getInt(document.getTableStream(), entry - 4),
          first + LittleEndian.getInt(document.getTableStream(), entry),
          story);
    }
  }

  /** The page's background is the one shape of the body's drawing that is in no group. */
  private int pageColour() {
    byte[] table = document.getTableStream();
    int start = LittleEndian.getInt(document.getMainStream(), DRAWING_TABLE);
    int end = start + LittleEndian.getInt(document.getMainStream(), DRAWING_TABLE + 4);
    // each record has a header of 8 bytes, and each drawing follows a byte that is 0 for the body
    for (int at = start; at + 8 < end; ) {
      if (at > start && table[at - 1] == 0) {
        EscherContainerRecord drawing = new EscherContainerRecord();
        drawing.fillFields(table, at, new DefaultEscherRecordFactory());
        EscherContainerRecord background = drawing.getChildById(EscherContainerRecord.SP_CONTAINER);
        return TextFormat.windowsColour(
            option(background, EscherPropertyTypes.FILL__FILLCOLOR, Appearance.WHITE));
      }
      at += 9 + Math.max(0, LittleEndian.getInt(table, at + 4));
    }
    return TextFormat.NONE;
  }
}
