/**
 * The steps of a review and their rules: obligations, decisions, endorsements, time limits,
 * escalation paths and prohibitions. Depends only on lower-level domain packages.
 */
@NullMarked
package org.candour.domain.pathway;

import org.jspecify.annotations.NullMarked;
