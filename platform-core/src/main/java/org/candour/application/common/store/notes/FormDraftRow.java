package org.candour.application.common.store.notes;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.candour.domain.tenancy.PersonId;

/**
 * What a person has typed in a form and not sent.
 *
 * @param until when it expires, whether or not the row has been deleted
 * @param subjects the ids of the journals that it is about, whose erasure reaches it
 */
public record FormDraftRow(
    PersonId person,
    String id,
    Instant savedAt,
    Instant until,
    List<String> subjects,
    Content content) {

  /**
   * The stored part of a draft.
   *
   * @param address the URL of the page that has the form
   * @param fields the values by field name
   */
  public record Content(String address, String title, Map<String, List<String>> fields) {}

  /** Returns a copy in which each value has been rewritten. */
  public FormDraftRow withValues(Function<String, String> rewrite) {
    Map<String, List<String>> fields = new LinkedHashMap<>(content.fields());
    fields.replaceAll((name, values) -> values.stream().map(rewrite).toList());
    return new FormDraftRow(
        person,
        id,
        savedAt,
        until,
        subjects,
        new Content(content.address(), content.title(), fields));
  }
}
