package org.candour.api.reviews.documents;

import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reviews.documents.DocumentTemplate;

/** The blank forms that the policy in force supplies. */
public record DocumentTemplatesResponse(List<TemplateResponse> templates) implements JsonResponse {
  /** One template. */
  public record TemplateResponse(String type, String form, String name, List<String> headings) {}

  static DocumentTemplatesResponse of(List<DocumentTemplate> templates) {
    return new DocumentTemplatesResponse(
        templates.stream()
            .map(
                template ->
                    new TemplateResponse(
                        template.type(), template.id(), template.name(), template.headings()))
            .toList());
  }
}
