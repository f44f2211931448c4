package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.referral.PublicReferralReader;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.document.pdf.Passage;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.time.LondonTime;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.text.FormattedAnswer;

/** Builds the {@link HeldRecord} of a public referral that no case has. */
final class PublicReferralRecords {
  private PublicReferralRecords() {}

  static List<PublicReferralRow> held(RequestContext request) {
    return new PublicReferralReader(request)
        .inStates(PublicReferralRow.State.WAITING, PublicReferralRow.State.DECLINED);
  }

  static Optional<HeldRecord> load(RequestContext request, String reference) {
    return new PublicReferralReader(request)
        .view(reference)
        .flatMap(view -> view.sent().map(sent -> of(view, sent)));
  }

  private static HeldRecord of(PublicReferralView view, SentReferral sent) {
    PublicReferralRow row = view.item().row();
    List<RecordSection> sections = new ArrayList<>();
    sections.add(
        section(
            view.item().typeName(),
            List.of(new FormattedAnswer("Received", LondonTime.format(row.received())))));
    ReferralSections answers = new ReferralSections(sent);
    sections.addAll(answers.sections);
    if (!view.reason().isEmpty()) {
      sections.add(section("Declined", List.of(new FormattedAnswer("Reason", view.reason()))));
    }

    if (!sent.files().isEmpty()) {
      sections.add(
          section(
              "Files",
              sent.files().stream()
                  .map(file -> new FormattedAnswer("File name", file.name()))
                  .toList()));
    }
    CaseSubject subject = CaseSubject.of(sent.facts());
    List<String> names = new ArrayList<>(subject.names());
    sent.relatives()
        .forEach(details -> names.addAll(new FamilyMember("", details).identity().names()));
    Referrer.detail(sent.referral().answers(), Referrer.NAME).ifPresent(names::add);
    return new HeldRecord(
            new RecordId(RecordId.Kind.REFERRAL, row.reference()),
            "Public referral " + row.reference(),
            subject,
            sections,
            sent.files().stream()
                .map(file -> new HeldRecord.Attachment(Optional.empty(), file, List.of()))
                .toList(),
            names,
            List.of())
        .with(answers.people, answers.details);
  }

  private static RecordSection section(String title, List<FormattedAnswer> answers) {
    return new RecordSection(
        title,
        false,
        "",
        List.of(),
        answers.stream()
            .<Passage>map(answer -> new Passage.Answer(answer.label(), answer.answer()))
            .toList());
  }
}
