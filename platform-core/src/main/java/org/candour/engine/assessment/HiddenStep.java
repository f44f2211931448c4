package org.candour.engine.assessment;

import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;

/** A step that a person may not see yet, with the reason. */
public record HiddenStep(String review, Step step, Reason why) {}
