package org.candour.domain.body;

import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/**
 * The person who performs an action and the capacity in which they act: a post, a seat or a role in
 * the partnership's team.
 */
@Stored
public record Actor(PersonId person, String capacity) {}
