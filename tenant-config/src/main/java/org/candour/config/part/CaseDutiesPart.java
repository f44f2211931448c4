package org.candour.config.part;

import java.util.List;
import java.util.Optional;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.tree.Section;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;

/**
 * Parses the duties of the case itself, which apply whatever review follows. Only duty steps are
 * allowed; decisions and endorsements belong to a review.
 */
public final class CaseDutiesPart {
  static final String KEY = "case duties";

  private final PartContext known;
  private final StepNames duties;

  public CaseDutiesPart(PartContext known, StepNames duties) {
    this.known = known;
    this.duties = duties;
  }

  /** Returns the duties as a pathway; empty if there are none. */
  public Optional<ReviewType> read(Section root) {
    StepPart step = new StepPart(known, duties);
    List<Step> all = List.copyOf(root.each(KEY, section -> duty(section, step)).values());
    return all.isEmpty() ? Optional.empty() : Optional.of(ReviewType.ofCase(all, step.mails()));
  }

  /**
   * The id must differ from those of review steps, because entries, pages and examples refer to
   * both in the same way.
   */
  private Step duty(Section section, StepPart step) {
    known
        .stepOfReview(section.id())
        .ifPresent(
            review ->
                known
                    .defects()
                    .add(
                        section.place(),
                        Kind.NAME_TWICE,
                        section.id(),
                        "a duty of the case",
                        "a step of “" + review + "”"));
    return step.duty(section);
  }
}
