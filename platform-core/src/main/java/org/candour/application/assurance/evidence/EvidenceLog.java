package org.candour.application.assurance.evidence;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;

/** Writes the access log of each case that evidence comes from. It holds no typed text. */
record EvidenceLog(RequestContext request) {
  private static final String PAPER = "Evidence for an inspector";

  /** Returns the cases and matters that hold a review or its actions. */
  List<CaseRow> casesOf(ReviewEvidence review) {
    Set<String> ids = new TreeSet<>(Set.of(review.summary().subject()));
    review.actions().forEach(action -> ids.add(action.subject()));
    if (review.summary().imported()) {
      request.data().caseOf(review.reference()).ifPresent(row -> ids.add(row.id()));
    }
    return request.tx().cases().byIds(request.partnership(), ids);
  }

  void checked(ReviewEvidence review) {
    log(review, PAPER + ", checked");
  }

  /** Logs the download, each file that goes in it, and the reason for any that needed one. */
  void downloaded(Evidence evidence, Map<String, FileReason> reasons) {
    Stream.concat(evidence.reviews().stream(), evidence.withoutFindings().stream())
        .forEach(review -> log(review, PAPER + ", downloaded"));
    for (EvidenceFile file : evidence.files()) {
      long sequence = file.file().sequence();
      FileReason reason = reasons.get(file.id());
      if (EvidenceArchive.includes(file, reasons)) {
        request.accessLog().logFile(request.caller(), sequence, file.inCase().id());
      }
      if (reason != null && file.check().needsReason()) {
        request.logPaper(
            PAPER + ", with the file in entry " + sequence + ". Reason: " + reason.label(),
            file.inCase().id());
      }
    }
  }

  private void log(ReviewEvidence review, String what) {
    casesOf(review).forEach(row -> request.logPaper(what, row.id()));
    if (review.summary().imported()) {
      request.logPaper(what, Ids.ofPartnership(request.partnership()));
    }
  }
}
