package org.candour.domain.pathway;

import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.pathway.DeadlineAnchor.FactDate;
import org.candour.domain.pathway.DeadlineAnchor.Referral;
import org.candour.domain.pathway.DeadlineAnchor.StepMet;
import org.candour.domain.pathway.DeadlineAnchor.StepPlanned;
import org.candour.domain.pathway.DeadlineAnchor.NextMeeting;
import org.candour.domain.pathway.DeadlineAnchor.FirstOf;
import org.candour.domain.pathway.DeadlineAnchor.LastOf;

/** Creates {@link NextMeeting} values for tests, with defaults for the other components. */
public final class NextMeetingFixture {
private NextMeetingFixture() {}

/** Creates an anchor on a meeting with this case on its agenda. */
public static NextMeeting of(String body, DeadlineAnchor after, String name) { return new NextMeeting(body, after, name, false); }
}
