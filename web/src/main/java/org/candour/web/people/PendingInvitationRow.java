package org.candour.web.people;

import java.util.List;

/**
 * A pending invitation.
 *
 * @param since a sentence saying when it was sent
 * @param until a sentence saying when its link expires
 * @param roles the appointments that await the invitee
 */
public record PendingInvitationRow(
    String personId, String name, String href, String since, String until, List<String> roles) {}
