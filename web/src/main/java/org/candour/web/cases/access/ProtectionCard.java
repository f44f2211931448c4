package org.candour.web.cases.access;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.protections.ProtectionsView;
import org.candour.application.cases.protections.ProtectionsView.Phrase;
import org.candour.application.cases.protections.ProtectionsView.Row;
import org.candour.application.cases.protections.ProtectionsView.Source;
import org.candour.application.common.request.Caller;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ProtectionEvent.Ground;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.HistoryItem;
import org.candour.web.cases.ProtectionLinks;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/**
 * View model of one protection.
 *
 * @param id the start of the ids of its forms. It does not depend on the order of the cards, which
 *     a colleague's decision can change while a form is open
 * @param origins where a copy came from; empty for an original, and if that was not recorded
 * @param repeated the phrases that appear elsewhere in the case or have been allowed
 * @param unrepeated the phrases that appear only in their source, and can be allowed
 * @param copies the cases whose copies can be lifted with it
 */
public record ProtectionCard(
    String id,
    String title,
    Row row,
    String since,
    List<Origin> origins,
    List<Words> repeated,
    List<Phrase> unrepeated,
    List<Option> copies) {

  /**
   * Where a copy came from.
   *
   * @param record a link to the case or referral; none unless the reader can open it
   * @param ground why it was copied
   * @param state what has since become of the original; empty if nothing has
   */
  public record Origin(List<Link> record, String ground, String state) {}

  /** A phrase, with the id of the form that allows it and a link to each place where it appears. */
  public record Words(String formId, Phrase phrase, List<Link> appearances) {}

  static ProtectionCard of(Row row, Caller caller, String reference) {
    String id = "protection-" + row.key().code().replaceAll("[^A-Za-z0-9-]", "_");
    String caseUrl = CaseHeader.url(caller, reference);
    return new ProtectionCard(
        id,
        title(row),
        row,
        LondonTime.format(LondonTime.dayOf(row.since())),
        row.sources().stream().map(source -> origin(source, caller)).toList(),
        row.phrases().stream()
            .filter(ProtectionCard::isListed)
            .sorted(Comparator.comparing(Phrase::allowed).thenComparing(Phrase::checked))
            .map(phrase -> words(id, phrase, caseUrl))
            .toList(),
        // The card gives each address as it was typed, and not every form in which it is sought.
        row.phrases().stream().filter(phrase -> !isListed(phrase) && phrase.canAllow()).toList(),
        row.copies().stream().map(ProtectionCard::option).toList());
  }

  private static boolean isListed(Phrase phrase) {
    return phrase.allowed() || !phrase.appearances().isEmpty();
  }

  private static String title(Row row) {
    String subject = row.subject();
    return switch (row.key().type()) {
      case ADDRESS, HOUSE -> "Hidden address: " + subject;
      case DO_NOT_CONTACT -> "Do not contact: " + subject;
      case SAFETY_WARNING -> "Safety warning: " + subject;
      case RESTRICTED_ANSWER -> "Restricted answer from " + subject;
      case RESTRICTED_FILE -> "Restricted file from " + subject;
      case QUOTATION -> subject;
      case CONFLICT -> "Conflict of interest: " + subject;
    };
  }

  private static Origin origin(Source source, Caller caller) {
    return new Origin(
        source.reference().stream().map(reference -> link(source, reference, caller)).toList(),
        ground(source.ground()),
        switch (source.state()) {
          case IN_FORCE, HIDDEN -> "";
          case LIFTED -> "It has been lifted there, but applies here until you lift it.";
          case CLOSED -> "That case has been closed. The protection still applies.";
          case ERASED -> "That record has been erased. The protection still applies.";
        });
  }

  private static Link link(Source source, String reference, Caller caller) {
    return source.isReferral()
        ? Link.to("Referral " + reference, Urls.inPartnership(caller, "referrals", reference))
        : Link.to("Case " + reference, ProtectionLinks.url(caller, reference));
  }

  private static String ground(Ground ground) {
    return switch (ground) {
      case SAME_PERSON -> "both concern the same person or family";
      case SAME_HOUSE -> "both give the same house";
      case LINK -> "the two are linked";
    };
  }

  private static Words words(String cardId, Phrase phrase, String caseUrl) {
    return new Words(
        cardId + "-allow-" + Integer.toHexString(phrase.text().hashCode()),
        phrase,
        phrase.appearances().stream()
            .map(
                entry ->
                    Link.to(
                        entry.description() + " (entry " + entry.sequence() + ")",
                        HistoryItem.url(caseUrl, entry.sequence())))
            .toList());
  }

  private static Option option(ProtectionsView.Copy copy) {
    return new Option(copy.reference(), copy.reference() + " (" + ground(copy.ground()) + ")");
  }

  public String liftFormId() {
    return id + "-lift";
  }

  /** Returns the id of the form that allows one of the unrepeated phrases. */
  public String allowFormId() {
    return id + "-allow";
  }

  /** Returns the unrepeated phrases that can be allowed. */
  public List<Option> allowable() {
    return unrepeated.stream().map(phrase -> new Option(phrase.text(), label(phrase))).toList();
  }

  /** The only phrases of an address that can be allowed are the names of streets. */
  private String label(Phrase phrase) {
    ProtectionKey.Type type = row.key().type();
    return type == ProtectionKey.Type.ADDRESS || type == ProtectionKey.Type.HOUSE
        ? Stream.of(phrase.text().split(" ", -1))
            .map(Sentence::capitalise)
            .collect(Collectors.joining(" "))
        : phrase.text();
  }

  /** Whether the card shows a form with this id that asks for a reason. */
  boolean hasForm(String formId) {
    Stream<String> ofPhrases =
        repeated.stream().filter(words -> words.phrase().canAllow()).map(Words::formId);
    return formId.equals(liftFormId())
        || (formId.equals(allowFormId()) && !allowable().isEmpty())
        || ofPhrases.anyMatch(formId::equals);
  }
}
