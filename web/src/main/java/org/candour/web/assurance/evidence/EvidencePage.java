package org.candour.web.assurance.evidence;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.assurance.evidence.Evidence;
import org.candour.application.assurance.evidence.EvidenceFile;
import org.candour.application.assurance.evidence.FileReason;
import org.candour.application.cases.files.FileConcealment;
import org.candour.application.common.request.Caller;
import org.candour.document.read.text.HiddenKind;
import org.candour.domain.rule.Sentence;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;

/**
 * View model of what a download will hold and leave out.
 *
 * @param change the URL of the form, with these answers
 * @param passed how many files go without a reason
 * @param held the files that go only with a reason
 * @param barred the files that cannot go
 * @param hiding the files that go as a copy without their hidden content
 */
public record EvidencePage(
    Evidence evidence,
    String action,
    String progress,
    String change,
    List<FormData.HiddenField> carried,
    List<Link> toDeclare,
    int passed,
    List<FileLine> held,
    List<FileLine> barred,
    List<FileLine> hiding) {
  /** One file, with a link by which the reader can look at it. */
  public record FileLine(String control, String name, String reference, String href, String note) {}

  static EvidencePage of(Evidence evidence) {
    Caller caller = evidence.caller();
    List<FormData.HiddenField> carried = EvidenceForm.fields(evidence.selection()).carried();
    List<EvidenceFile> files = evidence.files();
    List<EvidenceFile> passed =
        files.stream().filter(file -> file.check() == EvidenceFile.Check.PASSED).toList();
    return new EvidencePage(
        evidence,
        EvidenceForm.url(caller) + "/download",
        EvidenceForm.url(caller) + "/progress",
        carried.stream()
            .map(field -> field.name() + "=" + Urls.encode(field.value()))
            .sorted()
            .collect(Collectors.joining("&", EvidenceForm.url(caller) + "?", "")),
        carried,
        evidence.toDeclare().stream()
            .map(reference -> Link.to(reference, Urls.inPartnership(caller, "cases", reference)))
            .toList(),
        passed.size(),
        lines(caller, files.stream().filter(file -> file.check().needsReason())),
        lines(
            caller,
            files.stream()
                .filter(
                    file ->
                        file.check() != EvidenceFile.Check.PASSED && !file.check().needsReason())),
        lines(caller, passed.stream().filter(file -> !hidden(file).isEmpty())));
  }

  private static List<FileLine> lines(Caller caller, Stream<EvidenceFile> files) {
    return files
        .map(
            file ->
                new FileLine(
                    EvidenceForm.INCLUDE + file.id(),
                    file.file().name(),
                    file.inCase().reference(),
                    Urls.inPartnership(
                        caller, "cases", file.inCase().reference(), "files", file.id()),
                    (finding(file) + " " + hidden(file)).strip()))
        .toList();
  }

  private static String finding(EvidenceFile file) {
    if (file.check() == EvidenceFile.Check.PASSED) {
      return "";
    }
    return file.check().explanation()
        + (file.matches().isEmpty() ? "" : ": " + quoted(file.matches()))
        + ".";
  }

  private static String hidden(EvidenceFile file) {
    FileConcealment hidden = file.file().hidden();
    if (hidden.covered().isEmpty()) {
      return "";
    }
    return "It has "
        + String.join("; ", hidden.covered().stream().map(HiddenKind::label).toList())
        + ". The inspector would get a PDF without that content.";
  }

  private static String quoted(List<String> words) {
    return Sentence.and(words.stream().map(word -> "“" + word + "”").toList());
  }

  /** Says which words of a text matched, as far as the reader may know. */
  public String matches(Evidence.Omission omission) {
    return omission.matches().isEmpty() ? "" : "It has " + quoted(omission.matches()) + ".";
  }

  public boolean hasImported() {
    return evidence.reviews().stream().anyMatch(review -> review.summary().imported());
  }

  public Map<String, String> reasons() {
    Map<String, String> reasons = new LinkedHashMap<>();
    for (FileReason reason : FileReason.values()) {
      reasons.put(reason.name(), "Include. " + reason.label());
    }
    return reasons;
  }
}
