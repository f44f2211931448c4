package org.candour.web.reviews.documents;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.reviews.documents.DocumentsView;
import org.candour.application.reviews.documents.FactCheckView;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.documents.FactChecks;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.common.ContactCard;

/**
 * The fact check on a document's page. A list of at most one element represents an optional part.
 *
 * @param requests what the user's own agency was asked
 * @param contact whom to ask about those requests
 * @param rows where each agency stands; empty for someone who sees only their own
 * @param proposed the proposal that is waiting, as a sentence; empty if there is none
 * @param declined why the last proposal was not sent; empty unless it was declined
 */
public record FactCheckSection(
    List<Request> requests,
    List<ContactCard> contact,
    List<Row> rows,
    String proposed,
    String declined,
    List<SendForm> form) {
  public static final FactCheckSection NONE =
      new FactCheckSection(List.of(), List.of(), List.of(), "", "", List.of());

  /** A request to the user's agency. */
  public record Request(String summary, String message) {}

  /** One version with one agency. */
  public record Row(String agency, String sent, String status, String colour) {}

  /**
   * The form that chooses the agencies.
   *
   * @param sends whether the user sends the draft, rather than asking the business unit to
   */
  public record SendForm(int version, List<Option> agencies, boolean sends) {}

  static FactCheckSection of(
      DocumentsView all, DocumentView document, Supplier<Optional<BusinessUnitContact>> contact) {
    FactCheckView view = document.factCheck();
    Framework framework = all.caseView().framework();
    List<Option> agencies =
        view.agencies().stream()
            .map(id -> new Option(id, FrameworkNames.agency(framework, id)))
            .sorted(Comparator.comparing(Option::label))
            .toList();
    List<Request> requests =
        view.checks().stream()
            .filter(shown -> shown.own() && !document.mayManage())
            .map(shown -> request(shown, framework))
            .toList();
    return new FactCheckSection(
        requests,
        requests.isEmpty() ? List.of() : ContactCard.of(contact.get()),
        all.onlyChecksFacts(document)
            ? List.of()
            : view.checks().stream().map(shown -> row(shown, framework)).toList(),
        view.proposed().map(proposed -> proposed(all, document, proposed)).orElse(""),
        view.declined().orElse(""),
        document
            .latest()
            .filter(latest -> !agencies.isEmpty() || view.proposed().isPresent())
            .map(latest -> new SendForm(latest.version().number(), agencies, view.sends()))
            .stream()
            .toList());
  }

  private static Request request(FactCheckView.AgencyCheck shown, Framework framework) {
    if (shown.closed().isPresent()) {
      return new Request(shown.closed().get() + " There is nothing more for you to do.", "");
    }
    String agency = FrameworkNames.agency(framework, shown.check().agency());
    String summary =
        shown.hasReplied()
            ? "%s has replied on version %d. You can add comments until it is signed off."
                .formatted(agency, shown.version())
            : "Download version %d, and check what it says about %s. Reply by %s, even if you have no comments."
                .formatted(
                    shown.version(), agency, LondonTime.format(shown.check().event().closes()));
    return new Request(summary, shown.check().message());
  }

  private static Row row(FactCheckView.AgencyCheck shown, Framework framework) {
    FactChecks.Check check = shown.check();
    String agency = FrameworkNames.agency(framework, check.agency());
    String sent = "Version " + shown.version() + ", sent " + LondonTime.format(check.sentOn());
    String due = LondonTime.format(check.event().closes());
    return switch (shown.state()) {
      case DUE -> new Row(agency, sent + ". Due " + due, "Waiting", "yellow");
      case LATE -> new Row(agency, sent + ". Due " + due, "Late", "red");
      case COMMENTED -> new Row(agency, sent, Plural.count(check.comments(), "comment"), "green");
      case NO_COMMENTS -> new Row(agency, sent, "No comments", "green");
      case NO_REPLY -> new Row(agency, sent, "No reply", "grey");
    };
  }

  private static String proposed(
      DocumentsView all, DocumentView document, FactChecks.Proposed proposed) {
    int version = proposed.event().version();
    List<String> agencies =
        proposed.event().agencies().stream()
            .map(id -> FrameworkNames.agency(all.caseView().framework(), id))
            .toList();
    return "%s has asked the business unit to send version %d to %s. It has not been sent yet."
            .formatted(all.author(proposed.entry()), version, Sentence.and(agencies))
        + document
            .latest()
            .map(latest -> latest.version().number())
            .filter(latest -> latest > version)
            .map(latest -> " Version " + latest + " has replaced it, and would be sent instead.")
            .orElse("");
  }
}
