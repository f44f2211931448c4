package org.candour.web.cases;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnView;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReturnProposal;
import org.candour.engine.validation.Journal;
import org.candour.web.common.Urls;

/**
 * What an agency can ask of the business unit about its return, and the answers so far.
 *
 * @param moreTime the URL for asking for more time; empty if it has no due date or is not owed
 * @param colleague the URL for proposing a colleague; empty if it is not owed
 * @param upload the URL for uploading the return; empty, like its Word form, if it takes no file
 * @param notices what has become of its proposals, or that the request is closed
 */
public record RequestOptions(
    String moreTime, String colleague, String wordForm, String upload, List<String> notices) {

  public static RequestOptions of(ReturnView request) {
    CaseView view = request.inCase();
    AgencyReturn of = request.agencyReturn();
    Journal journal = Journal.of(view.history());
    String wordForm = request.takesUpload() ? ReturnUrls.wordForm(view, of) : "";
    String upload = request.takesUpload() ? ReturnUrls.upload(view, of) : "";
    if (!of.status().isOwed()) {
      return new RequestOptions(
          "",
          "",
          wordForm,
          upload,
          of.closure(journal).stream()
              .map(
                  entry ->
                      "The business unit closed this request on "
                          + LondonTime.format(entry.happened().day())
                          + ". You can still send your return.")
              .toList());
    }
    String address =
        CaseHeader.url(view)
            + Urls.of("returns", of.review().review(), of.duty().id(), of.agency());
    return new RequestOptions(
        of.dueDate().isPresent() ? address + "/more-time" : "",
        address + "/colleague",
        wordForm,
        upload,
        ReturnProposal.latest(of, journal).stream()
            .filter(proposal -> proposal.isPending() || proposal.answer().isPresent())
            .map(RequestOptions::notice)
            .toList());
  }

  private static String notice(ReturnProposal proposal) {
    String request =
        proposal
            .until()
            .map(day -> "more time")
            .orElseGet(
                () ->
                    proposal
                            .event()
                            .text(ReturnEvent.ColleagueProposed.COLLEAGUE)
                            .orElse("a colleague")
                        + " to take over");
    return proposal
        .answer()
        .map(
            answer ->
                "The business unit has "
                    + (answer.agreed() ? "agreed to" : "declined")
                    + " your request for "
                    + request
                    + answer.text(ReturnEvent.REASON).map(text -> ": “" + text + "”").orElse("."))
        .orElse("You have asked for " + request + ". The business unit has not answered yet.");
  }
}
