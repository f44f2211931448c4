package org.candour.document.write.pdf;

import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What the Word templates need to set a paper in the {@link ReportStyle}. */
public final class WordReport {
  /** The width between the margins, in twentieths of a point. */
  private static final int TEXT_WIDTH = 9866;

  private static final PdfPrinter PRINTER = new PdfPrinter();

  private final GeneratedPaper paper;
  private final List<ReportBlock> blocks;
  private final ReportPages pages;
  private final Map<String, DocxWriter.Image> pictures = new HashMap<>();

  /** Adds the PNG of each image in the paper to {@code images}. */
  WordReport(GeneratedPaper paper, Map<DocxWriter.Image, byte[]> images) throws IOException {
    this.paper = paper;
    this.blocks = ReportBlock.of(paper.passages());
    this.pages = PRINTER.paginate(paper);
    paper
        .letterhead()
        .flatMap(Letterhead::logo)
        .ifPresent(logo -> images.put(DocxWriter.Image.of(logo), logo.png()));
    addPictures(blocks, images);
  }

  private void addPictures(List<ReportBlock> within, Map<DocxWriter.Image, byte[]> images) {
    for (ReportBlock block : within) {
      if (block.passage() instanceof Passage.Picture picture) {
        DocxWriter.Image image = DocxWriter.Image.of(images.size() + 1, picture);
        images.put(image, picture.drawing().toPng());
        pictures.put(block.id(), image);
      }
      addPictures(block.children(), images);
      if (block.passage() instanceof Passage.Labelled labelled) {
        for (int row = 0; row < labelled.rows().size(); row++) {
          addPictures(block.inRow(row), images);
        }
      }
    }
  }

  public ReportStyle style() {
    return paper.styleOrPlain();
  }

  public CoverSizes coverSizes() {
    return CoverSizes.of(paper, style(), style().cover().orElseThrow());
  }

  public Optional<DocxWriter.Image> logo() {
    return paper.letterhead().flatMap(Letterhead::logo).map(DocxWriter.Image::of);
  }

  public DocxWriter.Image picture(ReportBlock block) {
    return Objects.requireNonNull(pictures.get(block.id()));
  }

  public List<ReportBlock> blocks() {
    return blocks;
  }

  public boolean hasChapters() {
    return blocks.stream().anyMatch(block -> block.passage() instanceof Passage.Chapter);
  }

  public List<ReportBlock> contents() {
    return blocks.stream().filter(block -> !block.number().isEmpty()).toList();
  }

  public int page(ReportBlock block) {
    return pages.numbers().getOrDefault(block.id(), 1);
  }

  public boolean startsPage(String id) {
    return pages.breaks().contains(id);
  }

  public List<Integer> widths(Passage.Table table, ReportBlock block) {
    return table.columns().stream()
        .map(column -> twips(block.width()) * column.percent() / 100)
        .toList();
  }

  public List<Integer> labelledWidths(ReportBlock block) {
    return List.of(twips(block.labelWidth()), twips(block.width() - block.labelWidth()));
  }

  public List<Integer> factWidths(ReportBlock block) {
    return block.factWidths().stream().map(WordReport::twips).toList();
  }

  private static int twips(int millimetres) {
    return TEXT_WIDTH * millimetres / ReportBlock.PAGE_WIDTH;
  }

  public boolean indents(ReportBlock block) {
    return style().hasMargin() && block.fitsBesideMargin();
  }

  /** Returns the id of the style of a block's ordinary paragraphs. */
  public String textStyle(ReportBlock block) {
    if (indents(block)) {
      return "Indented";
    }
    return block.isBesideLabel() ? "Answer" : "Normal";
  }

  public List<Integer> statusWidths() {
    return Passage.StatusTable.PERCENT_WIDTHS.stream()
        .map(percent -> TEXT_WIDTH * percent / 100)
        .toList();
  }

  public List<Integer> equalWidths(int columns) {
    return Collections.nCopies(columns, TEXT_WIDTH / columns);
  }

  public boolean fitsOnPage(List<String> row) {
    return FittedTables.staysOnOnePage(row);
  }

  public String cellStyle(Passage.Table table, TableLayout.Row row) {
    if (row.opensGroup()) {
      return "TableGroup";
    }
    return ColumnWidths.isDense(table) ? "TableSmall" : "TableText";
  }

  public List<String> lines(String text) {
    return DocxWriter.lines(text);
  }
}
