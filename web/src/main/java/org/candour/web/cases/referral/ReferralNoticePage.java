package org.candour.web.cases.referral;

import java.util.List;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of a page that says why a draft cannot be shown or changed.
 *
 * @param typed the answers that could not be saved
 */
public record ReferralNoticePage(
    boolean signedIn, String message, List<AnswerLine> typed, String link, String href) {}
