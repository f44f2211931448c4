/** The Settings page, which leads to the partnership's people, policy and records. */
@NullMarked
package org.candour.web.policy.settings;

import org.jspecify.annotations.NullMarked;
