package org.candour.web.reviews.publication;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.PublishedFileKind;
import org.candour.domain.learning.Themes;
import org.candour.engine.commission.Commission;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.publication.ReleaseDraft;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** The form that chooses an edition's content. */
final class PrepareReleaseForm {
  private static final Control<String> ANSWER = Control.text("answer");
  private static final Control<List<String>> FILES = Control.checkboxes("files");
  private static final Control<String> TITLE = Control.text(PublicationEvent.TITLE);
  private static final Control<String> SUMMARY = Control.text(PublicationEvent.SUMMARY);
  private static final Control<String> REVIEWER = Control.text(PublicationEvent.REVIEWER);
  private static final Control<String> EDITION_NOTE = Control.text(PublicationEvent.EDITION_NOTE);
  private static final Control<String> OTHER_NAMES = Control.text(PublicationEvent.OTHER_NAMES);
  private static final Control<List<String>> THEMES = Control.checkboxes("themes");

  private PrepareReleaseForm() {}

  static FormFlow flow(Supplier<FormPage> page) {
    return FormFlow.of(form -> page.get())
        .controls(ANSWER, FILES, TITLE, SUMMARY, REVIEWER, EDITION_NOTE, OTHER_NAMES, THEMES);
  }

  static PublicationCommand command(String review, String step, FormData data) {
    List<Long> files =
        data.all(FILES.name()).stream()
            .filter(sequence -> sequence.matches("[0-9]{1,9}"))
            .map(Long::valueOf)
            .toList();
    return new PublicationCommand.PrepareRelease(
        review,
        step,
        ANSWER.find(data),
        files,
        TITLE.find(data).orElse(""),
        SUMMARY.find(data).orElse(""),
        REVIEWER.find(data).orElse(""),
        EDITION_NOTE.find(data).orElse(""),
        THEMES.find(data).orElse(List.of()),
        OTHER_NAMES.find(data).orElse(""),
        kinds(files, data));
  }

  /** Returns the name of the control that says what a file is. */
  static String kindControl(long file) {
    return "kind-" + file;
  }

  private static Map<Long, PublishedFileKind> kinds(List<Long> files, FormData data) {
    Map<Long, PublishedFileKind> kinds = new HashMap<>();
    for (long file : files) {
      Optional.ofNullable(PublishedFileKind.byCode().get(data.text(kindControl(file))))
          .ifPresent(kind -> kinds.put(file, kind));
    }
    return kinds;
  }

  /** Returns the form as it first appears: the current draft, or else the latest edition. */
  static FormData initial(CaseView view, ReleaseView release) {
    ReleaseStatus status = release.status();
    Optional<ReleaseDraft> source =
        status.draft().or(() -> status.latest().map(ReleaseStatus.Edition::content));
    FormData data =
        source.isPresent() ? fromDraft(source.get()) : fromCase(view, release.review().review());
    return data.with(EDITION_NOTE.name(), status.draft().map(ReleaseDraft::editionNote).orElse(""))
        .with(FILES.name(), selectedFiles(view, release, source));
  }

  private static FormData fromDraft(ReleaseDraft draft) {
    FormData kinds = FormData.empty();
    for (long file : draft.event().files()) {
      kinds = kinds.with(kindControl(file), draft.event().kindOf(file).code());
    }
    return kinds
        .with(ANSWER.name(), draft.event().answer().orElse(""))
        .with(TITLE.name(), draft.title())
        .with(SUMMARY.name(), draft.summary())
        .with(REVIEWER.name(), draft.reviewer())
        .with(OTHER_NAMES.name(), draft.otherNames())
        .with(THEMES.name(), draft.themes());
  }

  private static FormData fromCase(CaseView view, String review) {
    LearningJournal learning = new LearningJournal(view.history());
    List<String> themes =
        learning.findings().stream()
            .filter(finding -> finding.review().equals(review))
            .flatMap(finding -> finding.filed().themes().stream())
            .distinct()
            .limit(Themes.MAX_CHOSEN)
            .toList();
    String reviewers = String.join(" and ", Commission.in(view.history(), review).reviewerNames());
    return FormData.empty().with(THEMES.name(), themes).with(REVIEWER.name(), reviewers);
  }

  /** A file that was withdrawn is not selected until the user has chosen it again. */
  private static List<String> selectedFiles(
      CaseView view, ReleaseView release, Optional<ReleaseDraft> source) {
    List<Long> selected = new ArrayList<>();
    source.ifPresent(draft -> selected.addAll(draft.event().files()));
    CorrectionGuide.files(view, release).intended(source).ifPresent(selected::add);
    long withdrawal = release.status().withdrawal().map(JournalEntry::sequence).orElse(0L);
    if (source.filter(draft -> draft.number() < withdrawal).isPresent()) {
      selected.removeAll(release.withdrawnFiles());
    }
    return selected.stream().distinct().map(Object::toString).toList();
  }
}
