package org.candour.document.text;

import java.io.Serializable;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The visible text and tables of a file, in reading order.
 *
 * @param features what else the file has that a reader of the text may need to know about
 * @param enclosures the attachments of an email, whose text is not in the blocks
 */
public record DocumentText(List<Block> blocks, Set<Feature> features, List<Enclosure> enclosures)
    implements Serializable {
  public DocumentText {
    blocks = List.copyOf(blocks);
    features = Set.copyOf(features);
    enclosures = List.copyOf(enclosures);
  }

  /** A heading, paragraph or table. Its only control characters are line feeds. */
  public sealed interface Block extends Serializable {
    String text();
  }

  public record Heading(String text) implements Block {}

  public record Paragraph(String text) implements Block {}

  /** A table with at least one row. Rows may differ in length. */
  public record Table(List<List<String>> rows) implements Block {
    public Table {
      rows = rows.stream().map(List::copyOf).toList();
    }

    @Override
    public String text() {
      return rows.stream().map(row -> String.join("\t", row)).collect(Collectors.joining("\n"));
    }
  }

  /** Something in a file that its text does not convey. */
  public enum Feature {
    /** A limit was reached, so the blocks are only the start of the file. */
    TRUNCATED,
    /** The text is given as if every change had been accepted. */
    TRACKED_CHANGES,
    COMMENTS,
    /** Text under a black highlight, or in the colour of its cell, was replaced by a bar. */
    BLACKED_OUT,
    /** Text that a shape overlaps, on a slide or in a header or footer, was left out. */
    COVERED_TEXT,
    /** A shape lies in front of text that only a layout could identify, so show no block. */
    SHAPE_IN_FRONT,
    PICTURES
  }

  /** A file attached to an email. The content is empty if it is not an ordinary file. */
  @SuppressWarnings("ArrayRecordComponent") // never compared, and too large to copy
  public record Enclosure(String name, String mediaType, byte[] content) implements Serializable {}

  public boolean has(Feature feature) {
    return features.contains(feature);
  }

  /**
   * Returns all the text, with a line for each block or row and a tab between cells. It is empty if
   * a shape may cover any of it.
   */
  public String plainText() {
    return has(Feature.SHAPE_IN_FRONT)
        ? ""
        : blocks.stream().map(Block::text).collect(Collectors.joining("\n"));
  }
}
