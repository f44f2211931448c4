package org.candour.api.reviews.reports;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.sections.SectionGap;
import org.candour.application.reviews.reports.ReportQuestion;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportSource;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.SignedVersion;

/** A review's report as visible to the caller. */
public record ReportResponse(
    String name,
    String recipient,
    Optional<String> address,
    ReportStatus.State state,
    boolean decided,
    boolean outdated,
    Optional<Long> submission,
    Optional<String> awaiting,
    Optional<ReportView.Act> signOff,
    Optional<String> requestedChanges,
    List<SectionResponse> sections,
    List<SignerResponse> signers,
    boolean canEdit,
    boolean canSignOff,
    List<SignerResponse> standIns,
    Optional<String> redirectionReason,
    List<SourceResponse> sources,
    List<String> recommendations,
    List<String> coveredQuestions,
    List<String> uncheckedSections,
    long recordVersion,
    List<String> emptySections,
    long unansweredComments,
    List<VersionResponse> signedVersions,
    Optional<List<String>> decisionDoubts)
    implements JsonResponse {

  /** A version that was signed off. */
  public record VersionResponse(
      int version,
      String signedOffBy,
      LocalDate signedOffOn,
      Optional<LocalDate> sentOn,
      boolean sentBeforeSignOff) {

    static VersionResponse of(SignedVersion signed, ReportView report) {
      return new VersionResponse(
          signed.number(),
          report.nameOf(signed.signOff().metadata().by().person()),
          signed.signedOn(),
          signed.sentOn(),
          signed.wasSentBeforeSignOff());
    }
  }

  /** A person who can be asked to sign the report off. */
  public record SignerResponse(String person, String name, Optional<LocalDate> awayUntil) {}

  /** A passage of the record that can be quoted. */
  public record SourceResponse(
      String from, String about, String text, boolean keyEvent, List<String> sections) {

    static SourceResponse of(ReportSource source) {
      return new SourceResponse(
          source.from(), source.about(), source.text(), source.keyEvent(), source.sections());
    }
  }

  /** A table that is built from the record. */
  public record TableResponse(String name, List<String> columns, List<List<String>> rows) {
    static List<TableResponse> of(ReportSection section) {
      return Stream.concat(section.leadingTables().stream(), section.trailingTables().stream())
          .map(table -> new TableResponse(table.name(), table.heads(), table.rows()))
          .toList();
    }
  }

  /** A question that the policy leaves to a section. */
  public record QuestionResponse(
      String question,
      String name,
      Optional<String> hint,
      boolean required,
      Optional<String> answer) {
    static QuestionResponse of(ReportQuestion question) {
      return new QuestionResponse(
          question.id(),
          question.label(),
          question.hint(),
          question.required(),
          Optional.of(question.answer()).filter(answer -> !answer.isEmpty()));
    }
  }

  /** One section. */
  public record SectionResponse(
      String section,
      String name,
      Optional<String> hint,
      boolean optional,
      List<TableResponse> tables,
      String text,
      String markdown,
      Optional<Long> revision,
      Optional<ReportView.Act> edited,
      List<SectionGap> gaps,
      List<QuestionResponse> questions,
      boolean listsRecommendations,
      List<String> recommendations,
      List<String> suggestedRecommendations) {

    static SectionResponse of(ReportSection section, ReportView report) {
      return new SectionResponse(
          section.id(),
          section.template().name(),
          section.hint(),
          section.template().optional(),
          TableResponse.of(section),
          section.text(),
          section.content().asMarkdown(),
          Optional.of(section.revision()).filter(revision -> revision > 0),
          section.edit(),
          section.gaps(),
          section.questions().stream().map(QuestionResponse::of).toList(),
          report.template().listsRecommendations(section.template()),
          section.recommendations(),
          report.suggestedRecommendations(section));
    }
  }

  public static ReportResponse of(ReportView report) {
    return new ReportResponse(
        report.template().name(),
        report.template().recipient(),
        report.template().address(),
        report.state(),
        report.decided(),
        report.outdated(),
        report.submission(),
        report.status().awaitedChair().map(PersonId::value),
        report.signOff(),
        report.requestedChanges(),
        report.sections().stream().map(section -> SectionResponse.of(section, report)).toList(),
        signers(report, report.signers()),
        report.canEdit(),
        report.canSignOff(),
        signers(report, report.canEdit() ? report.signerChoice().standIns() : List.of()),
        report.redirectionReason(),
        report.sources().stream().map(SourceResponse::of).toList(),
        report.recommendationsWithoutActions(),
        report.coveredQuestions(),
        report.unchecked().sections(),
        report.unchecked().recordVersion(),
        report.emptySections().stream().map(ReportSection::id).toList(),
        report.comments().unanswered(),
        report.signedVersions().stream().map(signed -> VersionResponse.of(signed, report)).toList(),
        Optional.of(report.doubts()).filter(doubts -> !doubts.isEmpty()));
  }

  private static List<SignerResponse> signers(ReportView report, List<PersonId> people) {
    return people.stream()
        .map(
            person ->
                new SignerResponse(
                    person.value(),
                    report.labelOf(person),
                    Optional.ofNullable(report.signerChoice().absences().get(person))
                        .map(AwayPeriod::until)))
        .toList();
  }
}
