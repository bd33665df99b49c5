# One request a minute discovers all clusters and gives their states. Umpire decides each status and sentence.
# A trigger names the summary only so that its problem can show it.
zabbix_export:
  version: '6.0'
  groups:
    - uuid: a571c0d144b14fd4a87a9d9b2aa9fcd6
      name: Templates/Applications
  templates:
    - uuid: 26d987865f284bca9968eef1622d78b1
      template: Umpire by HTTP
      name: Umpire by HTTP
      description: The votes of the clusters that Umpire watches. Set {$UMPIRE.URL} and {$UMPIRE.TOKEN} on the host.
      groups:
        - name: Templates/Applications
      macros:
        - macro: '{$UMPIRE.URL}'
          description: Such as https://umpire.msp.example:8443, without a slash at the end.
        - macro: '{$UMPIRE.TOKEN}'
          type: SECRET_TEXT
          description: A token with the scope "read". That of a customer discovers only their clusters.
        - macro: '{$UMPIRE.INTERVAL}'
          value: 1m
          description: How often to ask.
        - macro: '{$UMPIRE.GRACE}'
          value: 5m
          description: How long a cluster may be at risk or unknown, and Umpire silent. Five minutes allow for a reboot.
      items:
        - uuid: 298d161165ff4efe9048eb8a0b1dfaae
          name: 'Umpire: answer'
          type: HTTP_AGENT
          key: umpire.check
          delay: '{$UMPIRE.INTERVAL}'
          history: '0'
          trends: '0'
          value_type: TEXT
          url: '{$UMPIRE.URL}/v1/fleet/check'
          headers:
            - { name: Authorization, value: 'Bearer {$UMPIRE.TOKEN}' }
          timeout: 25s
          follow_redirects: 'NO'
          verify_peer: 'YES'
          verify_host: 'YES'
        - uuid: d1f06d9daeab48758b793b50555a2129
          name: 'Umpire: status apart from the votes'
          type: DEPENDENT
          key: 'umpire.others.status'
          delay: '0'
          trends: '0'
          value_type: CHAR
          master_item: { key: umpire.check }
          preprocessing:
            - type: JSONPATH
              parameters: ['$.others.status']
        - uuid: 81e8c0a17d374c2db7afc957d1eb13ab
          name: 'Umpire: summary apart from the votes'
          type: DEPENDENT
          key: 'umpire.others.summary'
          delay: '0'
          trends: '0'
          value_type: TEXT
          master_item: { key: umpire.check }
          preprocessing:
            - type: JSONPATH
              parameters: ['$.others.summary']
            - type: DISCARD_UNCHANGED_HEARTBEAT
              parameters: [1h]
      discovery_rules:
        - uuid: 4610fe620fde4d359f42e1fb5521f07b
          name: Clusters
          type: DEPENDENT
          key: umpire.clusters
          delay: '0'
          # The problem of an off-boarded cluster ends with its items.
          lifetime: 1h
          master_item: { key: umpire.check }
          preprocessing:
            - type: JAVASCRIPT
              parameters:
                - |
                  // Zabbix would expand a macro in a name, and refuses a name of more than 255 characters.
                  function asText(name) {
                    return name.replace(/[{]/g, '(').replace(/[}]/g, ')').replace(/[$](?=[0-9])/g, '$ ')
                      .slice(0, 100).replace(/[\ud800-\udbff]$/, '');
                  }
                  var clusters = JSON.parse(value).items.map(function (item) {
                    return {
                      '{#ID}': item.clusterId,
                      '{#CLUSTER}': asText(item.clusterName),
                      '{#CUSTOMER}': asText(item.customerName)
                    };
                  });
                  return JSON.stringify(clusters.sort(function (a, b) { return a['{#ID}'] < b['{#ID}'] ? -1 : 1; }));
            - type: DISCARD_UNCHANGED_HEARTBEAT
              parameters: [10m]
          item_prototypes:
            - uuid: 3dbddb23cfc84f8b82c5f24417a9daf4
              name: '{#CUSTOMER}/{#CLUSTER}: status'
              type: DEPENDENT
              key: 'umpire.cluster.status[{#ID}]'
              delay: '0'
              trends: '0'
              value_type: CHAR
              master_item: { key: umpire.check }
              preprocessing:
                - type: JSONPATH
                  parameters: ['$.items[?(@.clusterId == "{#ID}")].status.first()']
                  error_handler: DISCARD_VALUE
              tags:
                - { tag: customer, value: '{#CUSTOMER}' }
                - { tag: cluster, value: '{#CLUSTER}' }
            - uuid: 329be446fb9b4c0e8c2d406ea00bc05e
              name: '{#CUSTOMER}/{#CLUSTER}: summary'
              type: DEPENDENT
              key: 'umpire.cluster.summary[{#ID}]'
              delay: '0'
              trends: '0'
              value_type: TEXT
              master_item: { key: umpire.check }
              preprocessing:
                - type: JSONPATH
                  parameters: ['$.items[?(@.clusterId == "{#ID}")].summary.first()']
                  error_handler: DISCARD_VALUE
                - type: DISCARD_UNCHANGED_HEARTBEAT
                  parameters: [1h]
              tags:
                - { tag: customer, value: '{#CUSTOMER}' }
                - { tag: cluster, value: '{#CLUSTER}' }
          trigger_prototypes:
            - uuid: 7c6a79e0d4af4c0d939ee247fb845e43
              name: '{#CUSTOMER}/{#CLUSTER} has no quorum, or two'
              expression: 'last(/Umpire by HTTP/umpire.cluster.status[{#ID}])="critical" and length(last(/Umpire by HTTP/umpire.cluster.summary[{#ID}]))>0'
              opdata: '{{ITEM.LASTVALUE2}.regsub("(.*)", \1)}'
              priority: DISASTER
            - uuid: 47963c1bf4e24de994b468f613e07cf2
              name: '{#CUSTOMER}/{#CLUSTER} is at risk or unknown'
              expression: 'length(last(/Umpire by HTTP/umpire.cluster.summary[{#ID}]))>0 and last(/Umpire by HTTP/umpire.cluster.status[{#ID}])<>"ok" and last(/Umpire by HTTP/umpire.cluster.status[{#ID}])<>"critical" and count(/Umpire by HTTP/umpire.cluster.status[{#ID}],{$UMPIRE.GRACE},"eq","ok")=0'
              opdata: '{{ITEM.LASTVALUE1}.regsub("(.*)", \1)}'
              priority: AVERAGE
  triggers:
    - uuid: f7b6b17b53c24a729841aed89208ce17
      name: Umpire needs attention
      expression: 'last(/Umpire by HTTP/umpire.others.status)<>"ok" and length(last(/Umpire by HTTP/umpire.others.summary))>0'
      opdata: '{{ITEM.LASTVALUE2}.regsub("(.*)", \1)}'
      priority: WARNING
    - uuid: 524e136a5b6241d8b857a8aabeab614a
      name: Umpire does not answer
      expression: 'nodata(/Umpire by HTTP/umpire.others.status,{$UMPIRE.GRACE})=1'
      description: 'The votes continue, but the states of the clusters are old. The item "Umpire: answer" has the error.'
      priority: HIGH
