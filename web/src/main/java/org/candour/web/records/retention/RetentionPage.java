package org.candour.web.records.retention;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.retention.RetainedRecordId;
import org.candour.application.records.retention.RetentionView;
import org.candour.domain.rule.Plural;
import org.candour.web.common.Link;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;
import org.candour.web.records.erasure.ImpactSummary;
import org.candour.web.records.erasure.StoredDataForm;

/**
 * View model of one record's retention, with its hold and erasure forms.
 *
 * @param kind the kind of record: case, meeting or person
 * @param personId the person's id, which is kept out of the form's URL; empty for other records
 * @param holdBy who placed the hold; empty if there is none
 * @param erasedData what an erasure removes, as text
 * @param storedData where single items are erased
 * @param publicationHref where to decide about a publication that stops the erasure; may be empty
 * @param hidden links to erase the entries that the caller cannot read
 * @param refusals why it cannot be erased today
 */
public record RetentionPage(
    RetentionListPage.RecordRow summary,
    String kind,
    String personId,
    String holdBy,
    String holdReason,
    String erasedData,
    ImpactSummary impact,
    String storedData,
    String publicationHref,
    List<Link> hidden,
    List<ReasonView> refusals) {

  static RetentionPage of(RetentionView view, Caller caller, List<Link> hidden) {
    return new RetentionPage(
        RetentionListPage.RecordRow.of(view.row(), caller),
        kind(view.row().of()),
        view.row().of() instanceof RetainedRecordId.Person person ? person.subject() : "",
        view.hold().map(RetentionView.Hold::by).orElse(""),
        view.hold().map(RetentionView.Hold::reason).orElse(""),
        Plural.count(view.answers(), "personal answer")
            + (view.row().of() instanceof RetainedRecordId.Person
                ? ""
                : " and " + Plural.count(view.files(), "file")),
        view.impact().map(ImpactSummary::of).orElse(ImpactSummary.NONE),
        StoredDataForm.url(caller, scope(view.row().of())),
        view.against().stream().anyMatch(refusal -> refusal.field().equals(Optional.of("releases")))
            ? Urls.inPartnership(caller, "cases", view.row().of().subject(), "publication")
            : "",
        hidden,
        ReasonView.of(view.against()));
  }

  private static ErasureScope scope(RetainedRecordId record) {
    if (record instanceof RetainedRecordId.Meeting meeting) {
      return new ErasureScope.Meeting(meeting.body(), meeting.meeting());
    }
    return record instanceof RetainedRecordId.Case
        ? new ErasureScope.Case(record.subject())
        : new ErasureScope.Partnership();
  }

  private static String kind(RetainedRecordId recordId) {
    if (recordId instanceof RetainedRecordId.Person) {
      return "person";
    }
    return recordId instanceof RetainedRecordId.Meeting ? "meeting" : "case";
  }
}
