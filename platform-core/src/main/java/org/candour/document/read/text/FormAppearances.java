package org.candour.document.read.text;

import java.io.IOException;
import java.io.InputStream;
import java.text.Bidi;
import java.util.Objects;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationWidget;
import org.apache.pdfbox.pdmodel.interactive.form.PDAcroForm;
import org.apache.pdfbox.pdmodel.interactive.form.PDButton;
import org.apache.pdfbox.pdmodel.interactive.form.PDChoice;
import org.apache.pdfbox.pdmodel.interactive.form.PDField;
import org.apache.pdfbox.pdmodel.interactive.form.PDTextField;
import org.apache.pdfbox.pdmodel.interactive.form.PDVariableText;

/** Draws the answers of a PDF form that leaves drawing them to the PDF viewer. */
final class FormAppearances {
  private static final String FONT_FILE =
      "/net/sf/jasperreports/fonts/dejavu/DejaVuSansCondensed.ttf";
  private static final COSName FONT = COSName.getPDFName("CandourAnswer");

  private final PDDocument document;
  private final PDAcroForm form;

  private FormAppearances(PDDocument document, PDAcroForm form) {
    this.document = document;
    this.form = form;
  }

  /** Gives each answer an appearance, and returns whether that succeeded for all of them. */
  static boolean draw(PDDocument document) {
    PDAcroForm form = document.getDocumentCatalog().getAcroForm(null);
    if (form == null) {
      return true;
    }
    if (form.getDefaultResources() == null) {
      form.setDefaultResources(new PDResources());
    }
    FormAppearances appearances = new FormAppearances(document, form);
    boolean complete = true;
    for (PDField field : form.getFieldTree()) {
      complete &= appearances.draw(field);
    }
    return complete;
  }

  private boolean draw(PDField field) {
    boolean drawn = field.getWidgets().stream().allMatch(widget -> widget.getAppearance() != null);
    if (field instanceof PDButton button) {
      return drawn || button.getValue().equals("Off");
    }
    if (!(field instanceof PDVariableText answer)
        || (drawn && !form.getNeedAppearances())
        || (field instanceof PDTextField box && box.isPassword())) {
      return true;
    }
    char[] letters = answer.getValueAsString().toCharArray();
    if (letters.length == 0) {
      return true;
    }
    if (Bidi.requiresBidi(letters, 0, letters.length)) { // PDFBox would draw it backwards
      return false;
    }
    return redraw(answer) || (useBundledFont(answer) && redraw(answer));
  }

  private static boolean redraw(PDVariableText answer) {
    try {
      if (answer instanceof PDTextField box) {
        box.setValue(box.getValue());
      } else if (answer instanceof PDChoice choice && choice.getValue().size() == 1) {
        choice.setValue(choice.getValue().get(0));
      } else if (answer instanceof PDChoice choice) {
        choice.setValue(choice.getValue());
      }
      return true;
    } catch (IOException | RuntimeException e) { // the form's font lacks a letter, or is missing
      return false;
    }
  }

  private boolean useBundledFont(PDVariableText answer) {
    PDResources resources = form.getDefaultResources();
    try (InputStream in = FormAppearances.class.getResourceAsStream(FONT_FILE)) {
      if (resources.getFont(FONT) == null) {
        PDType0Font font = PDType0Font.load(document, Objects.requireNonNull(in), false);
        resources.put(FONT, font);
      }
    } catch (IOException e) {
      return false;
    }
    String style = Objects.requireNonNullElse(answer.getDefaultAppearance(), "");
    String size = style.replaceFirst("(?s).*?([\\d.]+)\\s+Tf.*|.*", "$1");
    answer.setDefaultAppearance(
        "/" + FONT.getName() + " " + (size.isEmpty() ? "10" : size) + " Tf 0 g");
    for (PDAnnotationWidget widget : answer.getWidgets()) {
      if (!widget.getCOSObject().equals(answer.getCOSObject())) {
        widget.getCOSObject().removeItem(COSName.DA);
      }
    }
    return true;
  }
}
