---
__safekit_spec: "{{ (lookup('file', role_path ~ '/meta/argument_specs.yml') | from_yaml).argument_specs.variables.options }}"
__safekit_options: "{{ __safekit_spec | list }}"
__safekit_unknown: "{{ query('varnames', '^safekit_') | difference(__safekit_options) }}"
__safekit_given: "{{ query('varnames', '^safekit_') | select('in', __safekit_options) | sort }}"
__safekit_invalid: >-
  {{ dict(__safekit_given | zip(query('vars', *__safekit_given))) | safekit.cluster.validation_errors(__safekit_spec) }}
__safekit_absent: "{{ safekit_nodes | symmetric_difference(ansible_play_batch) }}"
__safekit_url: "{{ safekit_repository_url.rstrip('/') }}"
__safekit_pinned: "{{ safekit_version not in ['present', 'latest'] }}"
__safekit_state: "{{ 'latest' if safekit_version == 'latest' else 'present' }}"
