package org.candour.web.reviews.documents;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.request.Caller;
import org.candour.application.reviews.documents.DocumentTemplate;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Link;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;

/** Lists the blank forms that the policy supplies. */
@Path("p/{partnership}/document-templates")
public class DocumentTemplatesController extends AbstractPageController {

  @GET
  public Response list() {
    Caller caller = caller();
    return PageResponses.show(
        "documents/templates.vm",
        CaseHeader.page(caller, "Templates"),
        DocumentTemplatesPage.of(caller));
  }

  /** View model of the register of blank forms. */
  public record DocumentTemplatesPage(List<Group> groups) {

    /** The templates of one type of review. */
    public record Group(String name, List<Link> templates) {}

    static DocumentTemplatesPage of(Caller caller) {
      Map<String, List<Link>> byType = new LinkedHashMap<>();
      for (DocumentTemplate template : DocumentTemplate.of(caller.framework())) {
        byType
            .computeIfAbsent(template.typeName(), name -> new ArrayList<>())
            .add(
                Link.to(
                    template.name(),
                    DocumentUrls.templates(caller) + Urls.of(template.type(), template.id())));
      }
      return new DocumentTemplatesPage(
          byType.entrySet().stream()
              .map(type -> new Group(type.getKey(), type.getValue()))
              .toList());
    }
  }
}
