package org.candour.web.common.sections;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.paste.PastedText;
import org.candour.application.common.sections.ReportText;
import org.candour.domain.form.FieldKind;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;

/** Converts and previews text for {@code static/editor.js}. It reads and stores no record. */
@Path("report-text")
@Controller
@RequestScoped
public class ReportTextController extends AbstractController {
  /** Word writes about a kilobyte of styles for each cell of a table. */
  private static final int LARGEST_PASTE = 3 * 1024 * 1024;

  /** The text for a box, with remarks for its author and a preview. */
  public record Reading(String text, List<String> remarks, List<PassageView> passages) {}

  /** Converts {@code html} if it is sent, and otherwise previews {@code text}. */
  @POST
  @MaxBodySize(LARGEST_PASTE)
  public Response read(FormData data) {
    String html = data.verbatim("html");
    Reading reading =
        html.isEmpty() ? preview(data.verbatim("text")) : convert(html, data.is("plain", "true"));
    return PageResponses.show("sections/reading.vm", Page.plain("Report text"), reading);
  }

  private static Reading convert(String html, boolean plain) {
    PastedText pasted = PastedText.of(html);
    ReportText text = pasted.text();
    return isTooLong(text.source())
        ? tooLong()
        : new Reading(
            plain ? text.asPlain().replace("\t", " | ") : text.asMarkdown(),
            pasted.remarks(),
            List.of());
  }

  private static Reading preview(String typed) {
    return isTooLong(typed)
        ? tooLong()
        : new Reading(
            "",
            List.of(),
            PassageView.of(ReportText.entered(typed, ReportText.Format.MARKDOWN).passages()));
  }

  private static boolean isTooLong(String text) {
    return text.codePointCount(0, text.length()) > FieldKind.LONGEST_NARRATIVE;
  }

  private static Reading tooLong() {
    return new Reading("", List.of("The text must be 20,000 characters or fewer."), List.of());
  }
}
