package org.candour.application.assurance.scrutiny;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.common.sections.Markdown;
import org.candour.application.common.sections.ReportText;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;

/**
 * An audit as one reader may see it.
 *
 * @param author who drew the sample; empty until then
 * @param abandoned whether that person has lost the post before submitting
 * @param canSample whether the reader can choose the sample now, as a successor can
 * @param work the sample and the draft, for their author only
 * @param recipient who must answer the report
 * @param previous the recommendations of earlier audits, for those who scrutinise
 * @param joint the joint audit that it is part of, for its author and the readers of its report
 */
public record ScrutinyAuditView(
    Caller caller,
    String reference,
    ReviewType type,
    LocalDate opened,
    Optional<String> author,
    boolean abandoned,
    boolean canSample,
    Optional<Work> work,
    Optional<LocalDate> submitted,
    String recipient,
    List<Recommendation> recommendations,
    List<Recommendation> previous,
    Optional<ScrutinyAuditEvent.JointAuditJoined> joint) {

  /** How far the audit of one case has got. */
  public enum CaseState {
    BLIND("Awaiting your decision"),
    NOT_STARTED("Not started"),
    IN_PROGRESS("In progress"),
    COMPLETED("Completed"),
    /** The auditor has a conflict of interest or no access, or the decision no longer exists. */
    LEFT_OUT("Left out");

    private final String label;

    CaseState(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  /**
   * A sampled case. One that is left out has no reference.
   *
   * @param challenge how the challenge that the report raised was answered, or that it has not been
   */
  public record Case(
      int position, Optional<String> reference, CaseState state, Optional<String> challenge) {}

  /** The author's sample and draft. The findings are empty while they follow the worksheets. */
  public record Work(
      ScrutinyAuditEvent.ScrutinySampleTaken sample,
      List<Case> cases,
      String assembledFindings,
      ReportText findings,
      ReportText conclusions,
      List<String> recommendations,
      long revision) {

    ReportText draftedFindings() {
      return ReportText.markdown(Markdown.escape(assembledFindings));
    }

    /** Returns the saved findings, or else the points from the worksheets. */
    public ReportText shownFindings() {
      return findings.isEmpty() ? draftedFindings() : findings;
    }

    public long count(CaseState state) {
      return cases.stream().filter(sampled -> sampled.state() == state).count();
    }

    public long completed() {
      return count(CaseState.COMPLETED);
    }

    /** Returns a phrase such as "2 of 6 cases audited". */
    public String progress() {
      if (total() == 1) {
        return completed() == 0 ? "1 case to audit" : "1 case audited";
      }
      return Plural.share(completed(), total(), "case") + " audited";
    }

    /** Returns the number of cases to audit, which excludes those left out. */
    public long total() {
      return cases.size() - count(CaseState.LEFT_OUT);
    }
  }

  /**
   * A submitted recommendation with the board's answer.
   *
   * @param answer empty until it has an action, or a reason for having none
   * @param actions a description of each action and its progress
   */
  public record Recommendation(
      String audit, LocalDate made, String text, Optional<String> answer, List<String> actions) {}

  /** Whether the reader can change the worksheets and the draft. */
  public boolean canEdit() {
    return work.isPresent() && submitted.isEmpty() && !caller.closed();
  }

  /** Returns a few words on where the audit has got to. */
  public String status() {
    if (submitted.isPresent()) {
      return "Submitted on " + LondonTime.format(submitted.get());
    }
    if (abandoned) {
      return "Unfinished: " + author.orElse("") + " no longer holds the role";
    }
    return work.map(Work::progress)
        .or(() -> author.map(name -> "In progress with " + name))
        .orElse("Sample not chosen");
  }
}
