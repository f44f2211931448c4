package org.candour.web.reviews.documents;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.request.Caller;
import org.candour.application.reviews.documents.DocumentTemplate;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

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
        byType.entrySet().stream().map(type -> new Group(type.getKey(), type.getValue())).toList());
  }
}
