package org.candour.web.reviews.publication;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.learning.Themes;
import org.candour.domain.pathway.Step;
import org.candour.engine.commission.Commission;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.publication.ReleaseDraft;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.CheckboxGroup;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * View model of the form that chooses an edition's content.
 *
 * @param answers the step's own answers, such as in full or in part
 * @param attachHref where to attach a file that is published in place of a document; may be empty
 */
public record PrepareReleasePage(
    CaseHeader head,
    String heading,
    String action,
    String back,
    List<Question.Pick> answers,
    List<Question.Pick> files,
    String attachHref,
    List<CorrectionGuide> guide,
    List<Question> questions,
    CheckboxGroup themes,
    boolean forAgencies,
    String key,
    ErrorSummary errors) {

  private static final Field TITLE =
      field(
          PublicationEvent.TITLE,
          "Public title",
          "Use the agreed pseudonym, never a real name or initials",
          FieldKind.TEXT);
  private static final Field SUMMARY =
      field(
          PublicationEvent.SUMMARY,
          "Summary",
          "What the review was about and what was learnt",
          FieldKind.NARRATIVE);
  private static final Field REVIEWER =
      field(PublicationEvent.REVIEWER, "Reviewer’s name", "", FieldKind.TEXT);
  private static final Field EDITION_NOTE =
      field(
          PublicationEvent.EDITION_NOTE,
          "What has changed",
          "The public will see this beside the date of the correction",
          FieldKind.TEXT);

  private static final Field OTHER_NAMES =
      field(
          PublicationEvent.OTHER_NAMES,
          "Other names to search for",
          "Nicknames, and people who are not on the family list. Separate them with commas. They are not published",
          FieldKind.TEXT);

  private static final Field BULLETIN_TITLE =
      field(
          PublicationEvent.TITLE,
          "Title",
          "Every agency will see this. The public will not",
          FieldKind.TEXT);
  private static final Field BULLETIN_TEXT =
      field(
          PublicationEvent.SUMMARY,
          "Summary",
          "What staff need to know and do. Leave out anything that identifies a person",
          FieldKind.NARRATIVE);
  private static final Field BULLETIN_NOTE =
      field(PublicationEvent.EDITION_NOTE, "What has changed", "", FieldKind.TEXT);

  private static Field field(String id, String label, String hint, FieldKind kind) {
    return new Field(id, label, Optional.of(hint), kind, List.of(), true);
  }

  /**
   * Returns the form as it first appears: the current draft, or else the latest edition. A file
   * that was withdrawn is not selected until the user has chosen it again.
   */
  static FormData initial(CaseView view, ReleaseView release) {
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
    Optional<ReleaseDraft> source =
        release
            .status()
            .draft()
            .or(() -> release.status().latest().map(ReleaseStatus.Edition::content));
    source.ifPresent(
        draft -> {
          fields.putSingle(PublicationEvent.TITLE, draft.title());
          fields.putSingle(PublicationEvent.SUMMARY, draft.summary());
          fields.putSingle(PublicationEvent.REVIEWER, draft.reviewer());
          fields.putSingle(PublicationEvent.OTHER_NAMES, draft.otherNames());
          fields.addAll("themes", draft.themes());
          draft.event().answer().ifPresent(answer -> fields.putSingle("answer", answer));
        });
    if (source.isEmpty()) {
      fields.addAll(
          "themes",
          new LearningJournal(view.history())
              .findings().stream()
                  .filter(finding -> finding.review().equals(release.review().review()))
                  .flatMap(finding -> finding.filed().themes().stream())
                  .distinct()
                  .limit(Themes.MOST)
                  .toList());
      fields.putSingle(
          PublicationEvent.REVIEWER,
          String.join(
              " and ", Commission.in(view.history(), release.review().review()).reviewerNames()));
    }
    release
        .status()
        .draft()
        .ifPresent(draft -> fields.putSingle(PublicationEvent.EDITION_NOTE, draft.editionNote()));
    List<Long> selected = new ArrayList<>();
    source.ifPresent(draft -> selected.addAll(draft.event().files()));
    if (release.draftFiles().isEmpty()) {
      release.offered().stream().limit(1).forEach(file -> selected.add(file.file().sequence()));
    }
    long withdrawn = release.status().withdrawal().map(JournalEntry::sequence).orElse(0L);
    if (source.filter(draft -> draft.number() < withdrawn).isPresent()) {
      selected.removeAll(withdrawnFiles(release));
    }
    selected.forEach(sequence -> fields.add("files", Long.toString(sequence)));
    return new FormData(fields);
  }

  private static List<Long> withdrawnFiles(ReleaseView release) {
    return release
        .status()
        .latest()
        .filter(edition -> release.status().withdrawal().isPresent())
        .map(edition -> edition.content().event().files())
        .orElse(List.of());
  }

  static PublicationCommand command(String review, String step, FormData form) {
    return new PublicationCommand.PrepareRelease(
        review,
        step,
        Optional.of(form.text("answer")).filter(answer -> !answer.isEmpty()),
        form.all("files").stream()
            .filter(place -> place.matches("[0-9]{1,9}"))
            .map(Long::valueOf)
            .toList(),
        form.text(PublicationEvent.TITLE),
        form.text(PublicationEvent.SUMMARY),
        form.text(PublicationEvent.REVIEWER),
        form.text(PublicationEvent.EDITION_NOTE),
        form.all("themes"),
        form.text(PublicationEvent.OTHER_NAMES));
  }

  static PrepareReleasePage of(
      PublicationView publication, ReleaseView release, FormData form, List<FieldError> errors) {
    CaseView view = publication.caseView();
    boolean corrects = !release.status().editions().isEmpty();
    List<Question> questions = new ArrayList<>();
    for (Field field :
        fields(release.rules().toEveryAgency(), release.rules().namesReviewer(), corrects)) {
      Question question = Question.of(field.id(), field, Optional.empty(), false, form, errors);
      questions.add(
          field.equals(REVIEWER) && !release.rules().namesReviewer()
              ? question
              : question.asRequired());
    }
    questions.add(
        Question.of(OTHER_NAMES.id(), OTHER_NAMES, Optional.empty(), false, form, errors));
    return new PrepareReleasePage(
        CaseHeader.of(view, "/publication"),
        corrects
            ? "Prepare a corrected edition"
            : release.rules().toEveryAgency() ? "Prepare the bulletin" : "Prepare the publication",
        PublicationUrls.release(view, release),
        PublicationUrls.tab(view),
        ((Step.Obligation) release.step().step())
            .answers().stream()
                .map(
                    answer ->
                        new Question.Pick(
                            answer.id(), answer.label(), form.is("answer", answer.id())))
                .toList(),
        release.offered().stream().map(file -> pick(release, file, form)).toList(),
        CorrectionGuide.files(view, release).alwaysRequired().isEmpty()
            ? PublicationUrls.attach(view, release)
            : "",
        CorrectionGuide.of(view, release),
        questions,
        CheckboxGroup.ofThemes(
            publication.themes(),
            release.status().latest().map(edition -> edition.content().themes()).orElse(List.of()),
            "Optional. Readers will see them, so leave out any that could identify a person.",
            form,
            errors),
        release.rules().toEveryAgency(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }

  static List<Field> fields(boolean bulletin, boolean namesReviewer, boolean corrects) {
    List<Field> fields =
        new ArrayList<>(
            bulletin ? List.of(BULLETIN_TITLE, BULLETIN_TEXT) : List.of(TITLE, SUMMARY));
    if (!bulletin || namesReviewer) {
      fields.add(REVIEWER);
    }
    if (corrects) {
      fields.add(bulletin ? BULLETIN_NOTE : EDITION_NOTE);
    }
    return fields;
  }

  private static Question.Pick pick(
      ReleaseView release, ReleaseView.OfferedFile offered, FormData form) {
    String place = Long.toString(offered.file().sequence());
    return new Question.Pick(
        place,
        offered.version().map(number -> offered.label() + ", version " + number + ": ").orElse("")
            + offered.file().name()
            + (withdrawnFiles(release).contains(offered.file().sequence()) ? " (withdrawn)" : ""),
        form.all("files").contains(place));
  }
}
