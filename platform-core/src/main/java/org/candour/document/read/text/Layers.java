package org.candour.document.read.text;

import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.documentinterchange.markedcontent.PDPropertyList;
import org.apache.pdfbox.pdmodel.graphics.optionalcontent.PDOptionalContentGroup;
import org.apache.pdfbox.pdmodel.graphics.optionalcontent.PDOptionalContentGroup.RenderState;
import org.apache.pdfbox.pdmodel.graphics.optionalcontent.PDOptionalContentMembershipDictionary;
import org.apache.pdfbox.pdmodel.graphics.optionalcontent.PDOptionalContentProperties;
import org.apache.pdfbox.rendering.RenderDestination;
import org.jspecify.annotations.Nullable;

/** The layers (optional content) of a PDF, as they are when it is opened on a screen. */
public record Layers(PDDocument document) {
  /** Returns whether content with these properties is switched off. */
  public boolean hides(@Nullable PDPropertyList properties) {
    if (properties instanceof PDOptionalContentGroup layer) {
      PDOptionalContentProperties all = document.getDocumentCatalog().getOCProperties();
      return (all != null && !all.isGroupEnabled(layer))
          || layer.getRenderState(RenderDestination.VIEW) == RenderState.OFF;
    }
    if (properties instanceof PDOptionalContentMembershipDictionary rule) {
      if (rule.getCOSObject().containsKey(COSName.VE)) {
        return true; // an expression is not evaluated, so its content counts as hidden
      }
      long off = rule.getOCGs().stream().filter(this::hides).count();
      long on = rule.getOCGs().size() - off;
      return switch (rule.getVisibilityPolicy().getName()) {
        case "AllOn" -> off > 0;
        case "AnyOff" -> off == 0 && on > 0;
        case "AllOff" -> on > 0;
        default -> on == 0 && off > 0;
      };
    }
    return false;
  }
}
