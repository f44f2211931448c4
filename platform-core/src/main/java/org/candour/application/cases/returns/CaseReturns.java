package org.candour.application.cases.returns;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReviewStatus;

/** A case with the files that its reader may see, from which its returns are read. */
public record CaseReturns(CaseView view, List<FileView> files) {

  public CaseReturns {
    files = List.copyOf(files);
  }

  public Optional<AgencyReturn> find(String review, String step, String agency) {
    return AgencyReturn.find(view.assessment(), review, step, agency);
  }

  /** Empty if the return has not been sent. */
  public Optional<ReceivedReturn> read(AgencyReturn of) {
    return ReceivedReturn.of(view, of, files);
  }

  /** Returns what agencies sent in a review for steps that have since been reopened or removed. */
  public List<ReceivedReturn> earlier(ReviewStatus review) {
    return new EarlierReturns(view, review).read(files);
  }

  /** Returns the latest version of each file attached to a return, sent or not. */
  public List<FileView> filesOf(AgencyReturn of) {
    return files.stream()
        .filter(
            file ->
                file.of()
                        .equals(
                            Optional.of(new ReviewStepKey(of.review().review(), of.duty().id())))
                    && file.agency().equals(Optional.of(of.agency())))
        .toList();
  }
}
