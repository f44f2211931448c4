package org.candour.web.common.sections;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.paste.PastedText;
import org.candour.application.common.sections.ReportText;
import org.candour.domain.form.FieldKind;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;

/** Converts pasted HTML for {@code static/editor.js}. It reads and stores no record. */
@Path("report-text")
public class ReportTextController extends AbstractPageController {
  /** Word writes about a kilobyte of styles for each cell of a table. */
  private static final int LARGEST_PASTE = 3 * 1024 * 1024;

  /** The text for a box, with remarks for its author. */
  public record Reading(String text, List<String> remarks) {}

  @POST
  @MaxBodySize(LARGEST_PASTE)
  public Response read(FormData data) {
    Reading reading = convert(data.verbatim("html"), data.is("plain", "true"));
    return PageResponses.show("sections/reading.vm", Page.plain("Report text"), reading);
  }

  private static Reading convert(String html, boolean plain) {
    PastedText pasted = PastedText.of(html);
    ReportText text = pasted.text();
    if (text.source().codePoints().count() > FieldKind.LONGEST_NARRATIVE) {
      return new Reading("", List.of("The text must be 20,000 characters or fewer."));
    }
    return new Reading(
        plain ? text.asPlain().replace("\t", " | ") : text.asMarkdown(), pasted.remarks());
  }
}
