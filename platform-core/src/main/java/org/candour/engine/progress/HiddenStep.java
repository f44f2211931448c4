package org.candour.engine.progress;

import org.candour.pathway.Step;
import org.candour.rule.Reason;

/** A step that a person may not see yet, with the reason. */
public record HiddenStep(String review, Step step, Reason why) {}
