package org.candour.api.meetings.business;

import java.util.List;
import org.candour.application.meetings.business.ItemContent;

/** One heading of what a case or matter passed to a body with an agenda item. */
public record ItemContentResponse(String heading, List<String> lines) {

  static List<ItemContentResponse> all(List<ItemContent> content) {
    return content.stream()
        .map(part -> new ItemContentResponse(part.heading(), part.lines()))
        .toList();
  }
}
