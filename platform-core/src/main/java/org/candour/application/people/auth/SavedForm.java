package org.candour.application.people.auth;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.candour.domain.tenancy.PartnershipId;

/**
 * A submitted form saved for its user.
 *
 * @param address the path it was posted to
 * @param title the title of its page; empty if not given
 * @param fields the values by field name, without the CSRF token
 */
public record SavedForm(
    PartnershipId partnership,
    String id,
    Instant savedAt,
    Instant until,
    String address,
    String title,
    Map<String, List<String>> fields) {}
