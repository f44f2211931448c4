package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.document.pdf.Passage;
import org.candour.domain.criteria.CaseSubject;

/**
 * What the partnership holds in one case, meeting or person's record, as the user may see it. The
 * search and the bundle both read this, so whatever is found can be disclosed.
 *
 * @param subject whom it is about
 * @param knownNames the names that were entered in its name fields
 * @param omissions what belongs to it but must be checked by hand
 * @param subjects each subject of a case that has several
 */
record HeldRecord(
    RecordId id,
    String title,
    CaseSubject subject,
    List<RecordSection> sections,
    List<Attachment> files,
    List<String> knownNames,
    List<String> omissions,
    List<SubjectSections> subjects) {

  /** Creates a record that is about one person at most. */
  HeldRecord(
      RecordId id,
      String title,
      CaseSubject subject,
      List<RecordSection> sections,
      List<Attachment> files,
      List<String> knownNames,
      List<String> omissions) {
    this(id, title, subject, sections, files, knownNames, omissions, List.of());
  }

  /** A file, with the case or meeting from which it is opened. A public referral's has neither. */
  record Attachment(Optional<AttachmentTarget> where, FileView file) {
    Attachment(AttachmentTarget where, FileView file) {
      this(Optional.of(where), file);
    }
  }

  /** Only the passages, and the files by name, that match. */
  HeldRecord extracts(PersonQuery query) {
    return new HeldRecord(
        id,
        title,
        subject,
        sections.stream().flatMap(section -> section.extract(query).stream()).toList(),
        files.stream().filter(attachment -> query.matches(attachment.file().name())).toList(),
        knownNames,
        List.of(),
        subjects);
  }

  /** Says which parts concern each subject other than the requester. */
  List<String> otherSubjects(PersonQuery requester) {
    return subjects.stream()
        .filter(other -> !requester.isSubject(other.person().identity()))
        .map(other -> other.describe(this))
        .toList();
  }

  List<Passage> passages() {
    List<Passage> passages = new ArrayList<>();
    for (RecordSection section : sections) {
      passages.add(new Passage.Heading(section.title()));
      if (!section.byline().isEmpty()) {
        passages.add(new Passage.Words(section.byline()));
      }
      passages.addAll(section.context());
      passages.addAll(section.content());
    }
    return passages;
  }
}
