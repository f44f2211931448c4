package org.candour.config.mending;

import java.util.List;
import org.candour.casework.store.policy.PolicyText;
import org.candour.config.defect.Defect;
import org.candour.config.example.Examples;
import org.candour.config.example.Result;
import org.candour.framework.Framework;
import org.candour.proof.Octets;

/**
 * The problems in a draft's examples, which block its submission. Both the checks page and the
 * refusal use this, so they always agree.
 *
 * @param defects the validation errors in the examples
 * @param failing the examples that fail
 */
public record ExampleFaults(List<Defect> defects, List<Result> failing) {
  public ExampleFaults {
    defects = List.copyOf(defects);
    failing = List.copyOf(failing);
  }

  /** Returns no problems, as when the policy itself has errors and no example can be run. */
  public static ExampleFaults none() {
    return new ExampleFaults(List.of(), List.of());
  }

  /**
   * Runs all the examples, unless they are cached as passing.
   *
   * @param held the parsed framework, with its provisional effective date
   * @param own the examples embedded in its text
   */
  public static ExampleFaults of(Framework held, Examples own, PolicyText policy) {
    Octets key = SoundExamples.key(held, policy);
    if (SoundExamples.are(key)) {
      return none();
    }
    PlayedExamples played = PlayedExamples.of(held, own, policy.examples());
    ExampleFaults faults = new ExampleFaults(played.defects(), played.failing());
    if (faults.equals(none())) {
      SoundExamples.know(key);
    }
    return faults;
  }
}
