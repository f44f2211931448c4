package org.candour.api.cases.protections;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.protections.ProtectionsView;
import org.candour.domain.journal.ProtectionEvent.Ground;
import org.candour.domain.journal.ProtectionKey;

/**
 * The protections that are in force in a case.
 *
 * @param notes what else a decision did; empty for a read
 */
public record ProtectionsResponse(String reference, List<Item> protections, List<String> notes)
    implements JsonResponse {

  /** One protection. */
  public record Item(
      String id,
      ProtectionKey.Type kind,
      String subject,
      String hidden,
      String hiddenFrom,
      boolean copy,
      Optional<String> setBy,
      Instant since,
      boolean checked,
      List<CopiedFrom> sources,
      List<Words> phrases,
      List<CopiedTo> copies,
      int otherCopies) {}

  /** Where a copy came from. It is named only if the caller can open it. */
  public record CopiedFrom(
      Optional<String> reference,
      boolean referral,
      Ground ground,
      ProtectionsView.SourceState state) {}

  /** A case that holds a copy. */
  public record CopiedTo(String reference, Ground ground) {}

  /** A phrase that a protection withholds, with the entries that repeat it. */
  public record Words(
      String text,
      List<Long> places,
      boolean canAllow,
      boolean allowed,
      boolean alsoCovered,
      boolean checked) {}

  static ProtectionsResponse of(ProtectionsView view, List<String> notes) {
    return new ProtectionsResponse(
        view.reference(), view.rows().stream().map(ProtectionsResponse::item).toList(), notes);
  }

  private static Item item(ProtectionsView.Row row) {
    return new Item(
        row.key().code(),
        row.key().type(),
        row.subject(),
        row.hidden(),
        row.hiddenFrom(),
        row.isCopy(),
        row.setBy(),
        row.since(),
        row.checked(),
        row.sources().stream()
            .map(
                source ->
                    new CopiedFrom(
                        source.reference(), source.isReferral(), source.ground(), source.state()))
            .toList(),
        row.phrases().stream().map(ProtectionsResponse::words).toList(),
        row.copies().stream().map(copy -> new CopiedTo(copy.reference(), copy.ground())).toList(),
        row.otherCopies());
  }

  private static Words words(ProtectionsView.Phrase phrase) {
    return new Words(
        phrase.text(),
        phrase.appearances().stream().map(ProtectionsView.Appearance::sequence).toList(),
        phrase.canAllow(),
        phrase.allowed(),
        phrase.alsoCovered(),
        phrase.checked());
  }
}
