package org.candour.engine.access;

import java.util.List;
import java.util.Optional;
import org.candour.domain.form.Option;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.engine.access.PaperSource.Line;

/** Creates {@link Line} values for tests, with defaults for the other components. */
public final class LineFixture {
private LineFixture() {}

/** Creates a line whose text is the complete answer. */
public static Line of(String label, String words) { return new Line(label, words, Optional.empty()); }
}
