package org.candour.document.text;

import java.awt.Dimension;
import java.awt.geom.Rectangle2D;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Collections;
import org.apache.poi.hslf.usermodel.HSLFSlideShow;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.sl.usermodel.GroupShape;
import org.apache.poi.sl.usermodel.PictureShape;
import org.apache.poi.sl.usermodel.Shape;
import org.apache.poi.sl.usermodel.Slide;
import org.apache.poi.sl.usermodel.SlideShow;
import org.apache.poi.sl.usermodel.TableCell;
import org.apache.poi.sl.usermodel.TableShape;
import org.apache.poi.sl.usermodel.TextShape;
import org.apache.poi.xslf.usermodel.XMLSlideShow;
import org.apache.poi.xslf.usermodel.XSLFShape;
import org.apache.xmlbeans.XmlObject;
import org.candour.document.office.ZipContainer;
import org.candour.document.text.DocumentText.Feature;
import org.candour.document.text.UnreadableFileException.Reason;
import org.jspecify.annotations.Nullable;
import org.openxmlformats.schemas.drawingml.x2006.main.CTNonVisualDrawingProps;

/** Reads PowerPoint slides, without hidden slides, hidden shapes or speaker notes. */
final class SlidesText {
  /** POI holds all the slides as a tree, at some twenty times this size. */
  private static final long MAX_XML_BYTES = 10 << 20;

  private SlidesText() {}

  static void readPptx(ZipContainer zip, TextCollector text)
      throws IOException, InvalidFormatException, UnreadableFileException {
    long xmlBytes =
        Collections.list(zip.getEntries()).stream()
            .filter(entry -> entry.getName().endsWith(".xml"))
            .mapToLong(entry -> entry.getSize())
            .sum();
    if (xmlBytes > MAX_XML_BYTES) {
      throw new UnreadableFileException(Reason.TOO_LARGE);
    }
    read(new XMLSlideShow(zip.openPackage()), text);
  }

  static void readPpt(byte[] file, TextCollector text) throws IOException {
    try (HSLFSlideShow show = new HSLFSlideShow(new ByteArrayInputStream(file))) {
      read(show, text);
    }
  }

  private static void read(SlideShow<?, ?> show, TextCollector text) {
    Dimension size = show.getPageSize();
    for (Slide<?, ?> slide : show.getSlides()) {
      if (!slide.isHidden()) {
        text.heading("Slide " + slide.getSlideNumber());
        for (Shape<?, ?> shape : slide.getShapes()) {
          if (isOnSlide(shape.getAnchor(), size)) {
            read(shape, text);
          }
        }
      }
    }
  }

  private static boolean isOnSlide(@Nullable Rectangle2D at, Dimension slide) {
    return at == null || at.isEmpty() || at.intersects(0, 0, slide.getWidth(), slide.getHeight());
  }

  private static void read(Shape<?, ?> shape, TextCollector text) {
    if (isHidden(shape)) {
      return;
    }
    if (shape instanceof TableShape<?, ?> table) {
      text.startTable();
      for (int row = 0; row < table.getNumberOfRows(); row++) {
        for (int column = 0; column < table.getNumberOfColumns(); column++) {
          TableCell<?, ?> cell = table.getCell(row, column);
          text.cell(cell == null || cell.getText() == null ? "" : cell.getText());
        }
        text.endRow();
      }
      text.endTable();
    } else if (shape instanceof GroupShape<?, ?> group) {
      group.getShapes().forEach(member -> read(member, text));
    } else if (shape instanceof TextShape<?, ?> box && box.getText() != null) {
      text.paragraph(box.getText());
    } else if (shape instanceof PictureShape<?, ?>) {
      text.note(Feature.PICTURES);
    }
  }

  private static boolean isHidden(Shape<?, ?> shape) {
    if (shape instanceof XSLFShape modern) {
      for (XmlObject found : modern.getXmlObject().selectPath("./*/*")) {
        if (found instanceof CTNonVisualDrawingProps properties && properties.getHidden()) {
          return true;
        }
      }
    }
    return false;
  }
}
